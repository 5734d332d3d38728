# SPDX-License-Identifier: MIT

api 23 OffsetForLeaderEpoch  0-4  flexible 4+  removed 0-1  listeners broker

request
  replicaId               int32   3+  default -2  entity brokerId  ignorable
  topics                  []
    topic                 string      entity topicName  key  class name  @topic
    partitions            []
      partition           int32       @partition
      currentLeaderEpoch  int32   2+  default -1  ignorable
      leaderEpoch         int32
info {topics} | leader epoch {topics.partitions.leaderEpoch}

response
  throttleTimeMs   int32   2+  ignorable  @throttle
  topics           []
    topic          string      entity topicName  key  class name  @topic
    partitions     []
      errorCode    int16       @error
      partition    int32       @partition
      leaderEpoch  int32   1+  default -1  ignorable
      endOffset    int64       default -1
info {topics @endOffset}
