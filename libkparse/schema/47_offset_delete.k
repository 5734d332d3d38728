# SPDX-License-Identifier: MIT

api 47 OffsetDelete  0  listeners broker

request
  groupId             string  entity groupId  class name  @group
  topics              []
    name              string  entity topicName  key  class name  @topic
    partitions        []
      partitionIndex  int32   @partition
info {topics}

response
  errorCode           int16   @error
  throttleTimeMs      int32   ignorable  @throttle
  topics              []
    name              string  entity topicName  key  class name  @topic
    partitions        []
      partitionIndex  int32   key  @partition
      errorCode       int16   @error
info {topics}
