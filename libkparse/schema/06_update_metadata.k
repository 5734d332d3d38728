# SPDX-License-Identifier: MIT

api 6 UpdateMetadata  0-8  flexible 6+  removed 0-8  listeners zkBroker

request
  controllerId              int32         entity brokerId
  isKRaftController         bool     8+
  type                      int8     8+   tag 0
  controllerEpoch           int32
  brokerEpoch               int64    5+   default -1  ignorable
  topicStates               []       5+
    topicName               string        entity topicName  class name  @topic
    topicId                 uuid     7+   ignorable  @topicId
    partitionStates         []
      partitionIndex        int32         @partition
      controllerEpoch       int32
      leader                int32         entity brokerId
      leaderEpoch           int32
      isr                   []int32       entity brokerId
      zkVersion             int32
      replicas              []int32       entity brokerId
      offlineReplicas       []int32       entity brokerId  ignorable
  ungroupedPartitionStates  []       0-4
    topicName               string        entity topicName  ignorable  class name  @topic
    partitionIndex          int32         @partition
    controllerEpoch         int32
    leader                  int32         entity brokerId
    leaderEpoch             int32
    isr                     []int32       entity brokerId
    zkVersion               int32
    replicas                []int32       entity brokerId
    offlineReplicas         []int32  4    entity brokerId  ignorable
  liveBrokers               []
    id                      int32         entity brokerId  @brokerId
    endpoints               []       1+   ignorable
      port                  int32         @port
      host                  string        class name  @host
      listener              string   3+   ignorable  class name
      securityProtocol      int16
    rack                    string   2+   null  ignorable  class name
    v0Host                  string   0    ignorable  class name  @host
    v0Port                  int32    0    ignorable  @port

response
  errorCode  int16  @error
