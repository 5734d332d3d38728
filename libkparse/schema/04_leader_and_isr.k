# SPDX-License-Identifier: MIT

api 4 LeaderAndIsr  0-7  flexible 4+  removed 0-7  listeners zkBroker

request
  controllerId              int32         entity brokerId
  isKRaftController         bool     7+
  controllerEpoch           int32
  brokerEpoch               int64    2+   default -1  ignorable
  type                      int8     5+
  topicStates               []       2+
    topicName               string        entity topicName  class name  @topic
    topicId                 uuid     5+   ignorable  @topicId
    partitionStates         []
      partitionIndex        int32         @partition
      controllerEpoch       int32
      leader                int32         entity brokerId
      leaderEpoch           int32
      isr                   []int32       entity brokerId
      partitionEpoch        int32
      replicas              []int32       entity brokerId
      addingReplicas        []int32  3+   entity brokerId  ignorable
      removingReplicas      []int32  3+   entity brokerId  ignorable
      isNew                 bool          ignorable
      leaderRecoveryState   int8     6+
  ungroupedPartitionStates  []       0-1
    topicName               string        entity topicName  ignorable  class name  @topic
    partitionIndex          int32         @partition
    controllerEpoch         int32
    leader                  int32         entity brokerId
    leaderEpoch             int32
    isr                     []int32       entity brokerId
    partitionEpoch          int32
    replicas                []int32       entity brokerId
    isNew                   bool     1    ignorable
  liveLeaders               []
    brokerId                int32         entity brokerId  @brokerId
    hostName                string        class name  @host
    port                    int32         @port

response
  errorCode           int16        @error
  topics              []      5+
    topicId           uuid         key  @topicId
    partitionErrors   []
      partitionIndex  int32        @partition
      errorCode       int16        @error
  partitionErrors     []      0-4
    topicName         string       entity topicName  ignorable  class name  @topic
    partitionIndex    int32        @partition
    errorCode         int16        @error
