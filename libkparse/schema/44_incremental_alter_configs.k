# SPDX-License-Identifier: MIT

api 44 IncrementalAlterConfigs  0-1  flexible 1+  listeners broker,controller

request
  resources            []
    resourceType       int8    key
    resourceName       string  key  class name
    configs            []
      name             string  key  class word  @configName
      configOperation  int8    key
      value            string  null  class data  @configValue
  validateOnly         bool
info {resources: {resourceType} {resourceName}} | {resources.configs: {configOperation} {name}}
info {validateOnly validate only/}

response
  throttleTimeMs  int32   @throttle
  responses       []
    errorCode     int16   @error
    errorMessage  string  null  class text
    resourceType  int8
    resourceName  string  class name
info {responses: {resourceType} {resourceName}}
