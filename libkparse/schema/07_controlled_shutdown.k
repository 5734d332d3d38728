# SPDX-License-Identifier: MIT

api 7 ControlledShutdown  0-3  flexible 3+  removed 0-3  listeners zkBroker,controller

request
  brokerId     int32      entity brokerId
  brokerEpoch  int64  2+  default -1  ignorable

response
  errorCode            int16   @error
  remainingPartitions  []
    topicName          string  entity topicName  key  class name  @topic
    partitionIndex     int32   key  @partition
