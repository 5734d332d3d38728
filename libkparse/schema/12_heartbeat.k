# SPDX-License-Identifier: MIT

api 12 Heartbeat  0-4  flexible 4+  listeners broker

request
  groupId          string      entity groupId  class name  @group
  generationId     int32       @generation
  memberId         string      class name  @member
  groupInstanceId  string  3+  null  default null  class name
info generation {generationId} | member {memberId}

response
  throttleTimeMs  int32  1+  ignorable  @throttle
  errorCode       int16      @error
info none
