# SPDX-License-Identifier: MIT

api 1 Fetch  0-18  flexible 12+  removed 0-3  listeners broker,controller

request
  clusterId               string   12+   null  tag 0  default null  ignorable  class name  @clusterId
  replicaState            struct   15+   tag 1
    replicaId             int32          default -1  entity brokerId
    replicaEpoch          int64          default -1
  replicaId               int32    0-14  default -1  entity brokerId
  maxWaitMs               int32          @maxWait
  minBytes                int32          @minBytes
  maxBytes                int32    3+    default 2147483647  ignorable
  isolationLevel          int8     4+    ignorable
  sessionId               int32    7+    ignorable  @sessionId
  sessionEpoch            int32    7+    default -1  ignorable  @sessionEpoch
  topics                  []
    topicId               uuid     13+   ignorable  @topicId
    topic                 string   0-12  entity topicName  ignorable  class name  @topic
    partitions            []
      partition           int32          @partition
      currentLeaderEpoch  int32    9+    default -1  ignorable
      fetchOffset         int64
      lastFetchedEpoch    int32    12+   default -1
      logStartOffset      int64    5+    default -1  ignorable
      partitionMaxBytes   int32
      replicaDirectoryId  uuid     17+   tag 0  ignorable
      highWatermark       int64    18+   tag 1  default 9223372036854775807  ignorable
  forgottenTopicsData     []       7+
    topicId               uuid     13+   ignorable  @topicId
    topic                 string   7-12  entity topicName  ignorable  class name  @topic
    partitions            []int32        @partition
  rackId                  string   11+   ignorable  class name
info replica {replicaId,replicaState.replicaId number} | {topics @fetchOffset} | forgets {forgottenTopicsData}

response
  throttleTimeMs            int32    1+    ignorable  @throttle
  errorCode                 int16    7+    ignorable  @error
  sessionId                 int32    7+    @sessionId
  responses                 []
    topicId                 uuid     13+   ignorable  @topicId
    topic                   string   0-12  entity topicName  ignorable  class name  @topic
    partitions              []
      partitionIndex        int32          @partition
      errorCode             int16          @error
      highWatermark         int64
      lastStableOffset      int64    4+    default -1  ignorable
      logStartOffset        int64    5+    default -1  ignorable
      divergingEpoch        struct   12+   tag 0
        epoch               int32          default -1
        endOffset           int64          default -1
      currentLeader         struct   12+   tag 1
        leaderId            int32          default -1  entity brokerId
        leaderEpoch         int32          default -1
      snapshotId            struct   12+   tag 2
        endOffset           int64          default -1
        epoch               int32          default -1
      abortedTransactions   []       4+    null  ignorable
        producerId          int64          entity producerId  @producerId
        firstOffset         int64
      preferredReadReplica  int32    11+   default -1  entity brokerId
      records               records        null
  nodeEndpoints             []       16+   tag 0
    nodeId                  int32          entity brokerId  key  @brokerId
    host                    string         class name  @host
    port                    int32          @port
    rack                    string         null  default null  class name
info {responses}
rows responses.partitions.highWatermark
