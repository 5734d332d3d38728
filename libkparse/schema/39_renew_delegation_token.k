# SPDX-License-Identifier: MIT

api 39 RenewDelegationToken  0-2  flexible 2+  removed 0  listeners broker,controller

request
  hmac           bytes  secret
  renewPeriodMs  int64
info by {renewPeriodMs} ms

response
  errorCode          int16  @error
  expiryTimestampMs  int64
  throttleTimeMs     int32  @throttle
info expires at {expiryTimestampMs}
