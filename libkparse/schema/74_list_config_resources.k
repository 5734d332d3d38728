# SPDX-License-Identifier: MIT

api 74 ListConfigResources  0-1  flexible 0+  was ListClientMetricsResources  listeners broker

request
  resourceTypes  []int8  1+
info {resourceTypes}

response
  throttleTimeMs   int32       @throttle
  errorCode        int16       @error
  configResources  []
    resourceName   string      class name
    resourceType   int8    1+  default 16  ignorable
info {configResources: {resourceType} {resourceName}}
