# SPDX-License-Identifier: MIT

api 54 EndQuorumEpoch  0-1  flexible 1+  listeners controller

request
  clusterId                   string       null  default null  class name  @clusterId
  topics                      []
    topicName                 string       entity topicName  class name  @topic
    partitions                []
      partitionIndex          int32        @partition
      leaderId                int32        entity brokerId
      leaderEpoch             int32
      preferredCandidates     []       1+  ignorable
        candidateId           int32        entity brokerId
        candidateDirectoryId  uuid
      preferredSuccessors     []int32  0   ignorable
  leaderEndpoints             []       1+  ignorable
    name                      string       key  class name
    host                      string       class name
    port                      uint16

alternative 0 plain in 2.7.0 .. 2.7.2
  clusterId                string   null  class name  @clusterId
  topics                   []
    topicName              string   class name  @topic
    partitions             []
      partitionIndex       int32    @partition
      replicaId            int32
      leaderId             int32
      leaderEpoch          int32
      preferredSuccessors  []int32

response
  errorCode           int16       @error
  topics              []
    topicName         string      entity topicName  class name  @topic
    partitions        []
      partitionIndex  int32       @partition
      errorCode       int16       @error
      leaderId        int32       entity brokerId
      leaderEpoch     int32
  nodeEndpoints       []      1+  tag 0
    nodeId            int32       entity brokerId  key  @brokerId
    host              string      class name  @host
    port              uint16      @port
