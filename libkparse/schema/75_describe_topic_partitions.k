# SPDX-License-Identifier: MIT

api 75 DescribeTopicPartitions  0  flexible 0+  listeners broker

request
  topics                  []
    name                  string  entity topicName  class name  @topic
  responsePartitionLimit  int32   default 2000
  cursor                  struct  null  default null
    topicName             string  entity topicName  class name  @topic
    partitionIndex        int32   @partition
info {topics or all topics}

response
  throttleTimeMs               int32    ignorable  @throttle
  topics                       []
    errorCode                  int16    @error
    name                       string   null  entity topicName  key  class name  @topic
    topicId                    uuid     ignorable  @topicId
    isInternal                 bool     ignorable
    partitions                 []
      errorCode                int16    @error
      partitionIndex           int32    @partition
      leaderId                 int32    entity brokerId
      leaderEpoch              int32    default -1  ignorable
      replicaNodes             []int32  entity brokerId
      isrNodes                 []int32  entity brokerId
      eligibleLeaderReplicas   []int32  null  default null  entity brokerId
      lastKnownElr             []int32  null  default null  entity brokerId
      offlineReplicas          []int32  entity brokerId  ignorable
    topicAuthorizedOperations  int32    default -2147483648
  nextCursor                   struct   null  default null
    topicName                  string   entity topicName  class name  @topic
    partitionIndex             int32    @partition
info {topics}
rows topics.partitions.leaderId
