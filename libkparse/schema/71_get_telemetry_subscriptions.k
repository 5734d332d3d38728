# SPDX-License-Identifier: MIT

api 71 GetTelemetrySubscriptions  0  flexible 0+  listeners broker

request
  clientInstanceId  uuid
info instance {clientInstanceId}

response
  throttleTimeMs            int32     @throttle
  errorCode                 int16     @error
  clientInstanceId          uuid
  subscriptionId            int32
  acceptedCompressionTypes  []int8
  pushIntervalMs            int32
  telemetryMaxBytes         int32
  deltaTemporality          bool
  requestedMetrics          []string  class word
info subscription {subscriptionId} | every {pushIntervalMs} ms | {requestedMetrics count metric}
