# SPDX-License-Identifier: MIT

api 50 DescribeUserScramCredentials  0  flexible 0+  listeners broker,controller

request
  users   []      null
    name  string  class name
info {users null all users} | user {users.name}

response
  throttleTimeMs     int32   @throttle
  errorCode          int16   @error
  errorMessage       string  null  class text
  results            []
    user             string  class name
    errorCode        int16   @error
    errorMessage     string  null  class text
    credentialInfos  []
      mechanism      int8
      iterations     int32
info user {results.user}
