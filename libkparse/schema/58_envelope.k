# SPDX-License-Identifier: MIT

api 58 Envelope  0  flexible 0+  listeners controller

request
  requestData        bytes  zerocopy  class data
  requestPrincipal   bytes  null  class data
  clientHostAddress  bytes  class data

response
  responseData  bytes  null  default null  zerocopy  class data
  errorCode     int16  @error
