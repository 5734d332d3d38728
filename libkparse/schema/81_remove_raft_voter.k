# SPDX-License-Identifier: MIT

api 81 RemoveRaftVoter  0  flexible 0+  listeners controller,broker

request
  clusterId         string  null  class name  @clusterId
  voterId           int32
  voterDirectoryId  uuid
info voter {voterId}

response
  throttleTimeMs  int32   @throttle
  errorCode       int16   @error
  errorMessage    string  null  ignorable  class text
info none
