# SPDX-License-Identifier: MIT

api 80 AddRaftVoter  0-1  flexible 0+  listeners controller,broker

request
  clusterId         string      null  class name  @clusterId
  timeoutMs         int32
  voterId           int32
  voterDirectoryId  uuid
  listeners         []
    name            string      key  class name
    host            string      class name
    port            uint16
  ackWhenCommitted  bool    1+  default true
info voter {voterId} | {listeners: {host}:{port}}

response
  throttleTimeMs  int32   @throttle
  errorCode       int16   @error
  errorMessage    string  null  ignorable  class text
info none
