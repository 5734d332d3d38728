# SPDX-License-Identifier: MIT

api 72 PushTelemetry  0  flexible 0+  listeners broker

request
  clientInstanceId  uuid
  subscriptionId    int32
  terminating       bool
  compressionType   int8
  metrics           bytes  zerocopy  class data
info instance {clientInstanceId} | {terminating terminating/}

response
  throttleTimeMs  int32  @throttle
  errorCode       int16  @error
info none
