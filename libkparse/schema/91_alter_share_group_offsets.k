# SPDX-License-Identifier: MIT

api 91 AlterShareGroupOffsets  0  flexible 0+  listeners broker

request
  groupId             string  entity groupId  class name  @group
  topics              []
    topicName         string  entity topicName  key  class name  @topic
    partitions        []
      partitionIndex  int32   @partition
      startOffset     int64
info {topics @startOffset}

response
  throttleTimeMs      int32   @throttle
  errorCode           int16   @error
  errorMessage        string  null  default null  class text
  responses           []
    topicName         string  entity topicName  key  class name  @topic
    topicId           uuid    @topicId
    partitions        []
      partitionIndex  int32   @partition
      errorCode       int16   @error
      errorMessage    string  null  default null  class text
info {responses}
