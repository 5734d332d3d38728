# SPDX-License-Identifier: MIT

api 94 UnregisterController  0  flexible 0+  listeners broker,controller

request
  controllerId  int32
info controller {controllerId}

response
  throttleTimeMs  int32   @throttle
  errorCode       int16   @error
  errorMessage    string  null  class text
info none
