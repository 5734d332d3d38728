# SPDX-License-Identifier: MIT

api 59 FetchSnapshot  0-1  flexible 0+  listeners controller

request
  clusterId               string      null  tag 0  default null  class name  @clusterId
  replicaId               int32       default -1  entity brokerId
  maxBytes                int32       default 2147483647
  topics                  []
    name                  string      entity topicName  class name  @topic
    partitions            []
      partition           int32       @partition
      currentLeaderEpoch  int32
      snapshotId          struct
        endOffset         int64
        epoch             int32
      position            int64
      replicaDirectoryId  uuid    1+  tag 0  ignorable

response
  throttleTimeMs        int32        ignorable  @throttle
  errorCode             int16        @error
  topics                []
    name                string       entity topicName  class name  @topic
    partitions          []
      index             int32        @partition
      errorCode         int16        @error
      snapshotId        struct
        endOffset       int64
        epoch           int32
      currentLeader     struct       tag 0
        leaderId        int32        entity brokerId
        leaderEpoch     int32
      size              int64
      position          int64
      unalignedRecords  records
  nodeEndpoints         []       1+  tag 0
    nodeId              int32        entity brokerId  key  @brokerId
    host                string       class name  @host
    port                uint16       @port
