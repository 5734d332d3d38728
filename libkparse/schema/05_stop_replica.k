# SPDX-License-Identifier: MIT

api 5 StopReplica  0-4  flexible 2+  removed 0-4  listeners zkBroker

request
  controllerId         int32         entity brokerId
  isKRaftController    bool     4+
  controllerEpoch      int32
  brokerEpoch          int64    1+   default -1  ignorable
  topicStates          []       3+
    topicName          string        entity topicName  class name  @topic
    partitionStates    []
      partitionIndex   int32         @partition
      leaderEpoch      int32         default -1
      deletePartition  bool
  deletePartitions     bool     0-2
  topics               []       1-2
    name               string        entity topicName  class name  @topic
    partitionIndexes   []int32       @partition
  ungroupedPartitions  []       0
    topicName          string        entity topicName  class name  @topic
    partitionIndex     int32         @partition

response
  errorCode         int16   @error
  partitionErrors   []
    topicName       string  entity topicName  class name  @topic
    partitionIndex  int32   @partition
    errorCode       int16   @error
