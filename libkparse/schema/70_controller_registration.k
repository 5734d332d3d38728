# SPDX-License-Identifier: MIT

api 70 ControllerRegistration  0  flexible 0+  listeners controller

request
  controllerId           int32
  incarnationId          uuid
  zkMigrationReady       bool
  listeners              []
    name                 string  key  class name
    host                 string  class name
    port                 uint16
    securityProtocol     int16
  features               []
    name                 string  key  class word
    minSupportedVersion  int16
    maxSupportedVersion  int16

response
  throttleTimeMs  int32   @throttle
  errorCode       int16   @error
  errorMessage    string  null  class text
