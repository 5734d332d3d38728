# SPDX-License-Identifier: MIT

api 64 UnregisterBroker  0  flexible 0+  listeners broker,controller

request
  brokerId  int32  entity brokerId
info broker {brokerId}

response
  throttleTimeMs  int32   @throttle
  errorCode       int16   @error
  errorMessage    string  null  class text
info none
