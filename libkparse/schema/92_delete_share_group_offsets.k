# SPDX-License-Identifier: MIT

api 92 DeleteShareGroupOffsets  0  flexible 0+  listeners broker

request
  groupId      string  entity groupId  class name  @group
  topics       []
    topicName  string  entity topicName  class name  @topic
info {topics}

response
  throttleTimeMs  int32   @throttle
  errorCode       int16   @error
  errorMessage    string  null  default null  class text
  responses       []
    topicName     string  entity topicName  class name  @topic
    topicId       uuid    @topicId
    errorCode     int16   @error
    errorMessage  string  null  default null  class text
info {responses}
