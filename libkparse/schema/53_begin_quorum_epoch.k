# SPDX-License-Identifier: MIT

api 53 BeginQuorumEpoch  0-1  flexible 1+  listeners controller

request
  clusterId             string      null  default null  class name  @clusterId
  voterId               int32   1+  default -1  entity brokerId  ignorable
  topics                []
    topicName           string      entity topicName  class name  @topic
    partitions          []
      partitionIndex    int32       @partition
      voterDirectoryId  uuid    1+  ignorable
      leaderId          int32       entity brokerId
      leaderEpoch       int32
  leaderEndpoints       []      1+  ignorable
    name                string      key  class name
    host                string      class name
    port                uint16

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
