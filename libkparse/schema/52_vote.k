# SPDX-License-Identifier: MIT

api 52 Vote  0-2  flexible 0+  listeners controller

request
  clusterId               string      null  default null  class name  @clusterId
  voterId                 int32   1+  default -1  entity brokerId  ignorable
  topics                  []
    topicName             string      entity topicName  class name  @topic
    partitions            []
      partitionIndex      int32       @partition
      replicaEpoch        int32
      replicaId           int32       entity brokerId
      replicaDirectoryId  uuid    1+  ignorable
      voterDirectoryId    uuid    1+  ignorable
      lastOffsetEpoch     int32
      lastOffset          int64
      preVote             bool    2+

response
  errorCode           int16       @error
  topics              []
    topicName         string      entity topicName  class name  @topic
    partitions        []
      partitionIndex  int32       @partition
      errorCode       int16       @error
      leaderId        int32       entity brokerId
      leaderEpoch     int32
      voteGranted     bool
  nodeEndpoints       []      1+  tag 0
    nodeId            int32       entity brokerId  key  @brokerId
    host              string      class name  @host
    port              uint16      @port
