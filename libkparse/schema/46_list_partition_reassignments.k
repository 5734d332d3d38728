# SPDX-License-Identifier: MIT

api 46 ListPartitionReassignments  0  flexible 0+  listeners broker,controller

request
  timeoutMs           int32    default 60000
  topics              []       null  default null
    name              string   entity topicName  class name  @topic
    partitionIndexes  []int32  @partition
info {topics null all topics} | {topics}

response
  throttleTimeMs        int32    @throttle
  errorCode             int16    @error
  errorMessage          string   null  class text
  topics                []
    name                string   entity topicName  class name  @topic
    partitions          []
      partitionIndex    int32    @partition
      replicas          []int32  entity brokerId
      addingReplicas    []int32  entity brokerId
      removingReplicas  []int32  entity brokerId
info {topics or no reassignments}
