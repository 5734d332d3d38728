# SPDX-License-Identifier: MIT

api 33 AlterConfigs  0-2  flexible 2+  listeners broker,controller

request
  resources       []
    resourceType  int8    key
    resourceName  string  key  class name
    configs       []
      name        string  key  class word  @configName
      value       string  null  class data  @configValue
  validateOnly    bool
info {resources: {resourceType} {resourceName}} | {resources.configs.name} | {validateOnly validate only/}

response
  throttleTimeMs  int32   @throttle
  responses       []
    errorCode     int16   @error
    errorMessage  string  null  class text
    resourceType  int8
    resourceName  string  class name
info {responses: {resourceType} {resourceName}}
