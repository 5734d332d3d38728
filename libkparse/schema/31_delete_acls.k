# SPDX-License-Identifier: MIT

api 31 DeleteAcls  0-3  flexible 2+  removed 0  listeners broker,controller

request
  filters               []
    resourceTypeFilter  int8
    resourceNameFilter  string      null  class name
    patternTypeFilter   int8    1+  default 3
    principalFilter     string      null  class name
    hostFilter          string      null  class name
    operation           int8
    permissionType      int8
info {filters: {permissionType} {principalFilter} {operation} on {resourceTypeFilter} {resourceNameFilter}}

response
  throttleTimeMs      int32       @throttle
  filterResults       []
    errorCode         int16       @error
    errorMessage      string      null  class text
    matchingAcls      []
      errorCode       int16       @error
      errorMessage    string      null  class text
      resourceType    int8
      resourceName    string      class name
      patternType     int8    1+  default 3
      principal       string      class name
      host            string      class name
      operation       int8
      permissionType  int8
info deleted {filterResults.matchingAcls count ACL}
