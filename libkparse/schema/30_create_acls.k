# SPDX-License-Identifier: MIT

api 30 CreateAcls  0-3  flexible 2+  removed 0  listeners broker,controller

request
  creations              []
    resourceType         int8
    resourceName         string      class name
    resourcePatternType  int8    1+  default 3
    principal            string      class name
    host                 string      class name
    operation            int8
    permissionType       int8
info {creations: {permissionType} {principal} {operation} on {resourceType} {resourceName}}

response
  throttleTimeMs  int32   @throttle
  results         []
    errorCode     int16   @error
    errorMessage  string  null  class text
info none
