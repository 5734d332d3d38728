# SPDX-License-Identifier: MIT

api 40 ExpireDelegationToken  0-2  flexible 2+  removed 0  listeners broker,controller

request
  hmac                bytes  secret
  expiryTimePeriodMs  int64
info in {expiryTimePeriodMs} ms

response
  errorCode          int16  @error
  expiryTimestampMs  int64
  throttleTimeMs     int32  @throttle
info expires at {expiryTimestampMs}
