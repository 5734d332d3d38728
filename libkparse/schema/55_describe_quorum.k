# SPDX-License-Identifier: MIT

api 55 DescribeQuorum  0-2  flexible 0+  listeners broker,controller

request
  topics              []
    topicName         string  entity topicName  class name  @topic
    partitions        []
      partitionIndex  int32   @partition
info {topics}

response
  errorCode                    int16       @error
  errorMessage                 string  2+  null  ignorable  class text
  topics                       []
    topicName                  string      entity topicName  class name  @topic
    partitions                 []
      partitionIndex           int32       @partition
      errorCode                int16       @error
      errorMessage             string  2+  null  ignorable  class text
      leaderId                 int32       entity brokerId
      leaderEpoch              int32
      highWatermark            int64
      currentVoters            []
        replicaId              int32       entity brokerId
        replicaDirectoryId     uuid    2+
        logEndOffset           int64
        lastFetchTimestamp     int64   1+  default -1  ignorable
        lastCaughtUpTimestamp  int64   1+  default -1  ignorable
      observers                []
        replicaId              int32       entity brokerId
        replicaDirectoryId     uuid    2+
        logEndOffset           int64
        lastFetchTimestamp     int64   1+  default -1  ignorable
        lastCaughtUpTimestamp  int64   1+  default -1  ignorable
  nodes                        []      2+
    nodeId                     int32       entity brokerId  key
    listeners                  []
      name                     string      key  class name
      host                     string      class name
      port                     uint16
info {topics @highWatermark} | leader {topics.partitions.leaderId} epoch {topics.partitions.leaderEpoch}
