# SPDX-License-Identifier: MIT

api 61 DescribeProducers  0  flexible 0+  listeners broker

request
  topics              []
    name              string   entity topicName  key  class name  @topic
    partitionIndexes  []int32  @partition
info {topics}

response
  throttleTimeMs               int32   @throttle
  topics                       []
    name                       string  entity topicName  class name  @topic
    partitions                 []
      partitionIndex           int32   @partition
      errorCode                int16   @error
      errorMessage             string  null  default null  class text
      activeProducers          []
        producerId             int64   entity producerId  @producerId
        producerEpoch          int32
        lastSequence           int32   default -1
        lastTimestamp          int64   default -1
        coordinatorEpoch       int32
        currentTxnStartOffset  int64   default -1
info {topics} | producer {topics.partitions.activeProducers.producerId}
