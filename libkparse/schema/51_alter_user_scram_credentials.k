# SPDX-License-Identifier: MIT

api 51 AlterUserScramCredentials  0  flexible 0+  listeners broker,controller

request
  deletions         []
    name            string  class name
    mechanism       int8
  upsertions        []
    name            string  class name
    mechanism       int8
    iterations      int32
    salt            bytes   secret
    saltedPassword  bytes   secret
info deletes {deletions: {name} {mechanism}} | sets {upsertions: {name} {mechanism}}

response
  throttleTimeMs  int32   @throttle
  results         []
    user          string  class name
    errorCode     int16   @error
    errorMessage  string  null  class text
info user {results.user}
