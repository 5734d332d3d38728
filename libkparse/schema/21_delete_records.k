# SPDX-License-Identifier: MIT

api 21 DeleteRecords  0-2  flexible 2+  listeners broker

request
  topics              []
    name              string  entity topicName  class name  @topic
    partitions        []
      partitionIndex  int32   @partition
      offset          int64
  timeoutMs           int32
info {topics @offset}

response
  throttleTimeMs      int32   @throttle
  topics              []
    name              string  entity topicName  key  class name  @topic
    partitions        []
      partitionIndex  int32   key  @partition
      lowWatermark    int64
      errorCode       int16   @error
info {topics @lowWatermark}
