# SPDX-License-Identifier: MIT

api 2 ListOffsets  0-11  flexible 6+  removed 0  was ListOffset  listeners broker

request
  replicaId               int32        entity brokerId
  isolationLevel          int8    2+
  topics                  []
    name                  string       entity topicName  class name  @topic
    partitions            []
      partitionIndex      int32        @partition
      currentLeaderEpoch  int32   4+   default -1  ignorable
      timestamp           int64
      maxNumOffsets       int32   0    default 1
  timeoutMs               int32   10+  ignorable
info {topics @timestamp}

response
  throttleTimeMs       int32    2+  ignorable  @throttle
  topics               []
    name               string       entity topicName  class name  @topic
    partitions         []
      partitionIndex   int32        @partition
      errorCode        int16        @error
      timestamp        int64    1+  default -1
      offset           int64    1+  default -1
      leaderEpoch      int32    4+  default -1
      oldStyleOffsets  []int64  0
info {topics @offset}
