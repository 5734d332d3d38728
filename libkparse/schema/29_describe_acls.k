# SPDX-License-Identifier: MIT

api 29 DescribeAcls  0-3  flexible 2+  removed 0  listeners broker,controller

request
  resourceTypeFilter  int8
  resourceNameFilter  string      null  class name
  patternTypeFilter   int8    1+  default 3
  principalFilter     string      null  class name
  hostFilter          string      null  class name
  operation           int8
  permissionType      int8
info {permissionType} {principalFilter} {operation} on {resourceTypeFilter} {resourceNameFilter}

response
  throttleTimeMs      int32       @throttle
  errorCode           int16       @error
  errorMessage        string      null  class text
  resources           []
    resourceType      int8
    resourceName      string      class name
    patternType       int8    1+  default 3
    acls              []
      principal       string      class name
      host            string      class name
      operation       int8
      permissionType  int8
info {resources.acls count ACL} | {resources: {resourceType} {resourceName}}
