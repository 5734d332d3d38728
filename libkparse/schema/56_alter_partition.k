# SPDX-License-Identifier: MIT

api 56 AlterPartition  0-3  flexible 0+  removed 0-1  was AlterIsr  listeners controller

request
  brokerId                 int32         entity brokerId
  brokerEpoch              int64         default -1
  topics                   []
    topicId                uuid     2+   ignorable  @topicId
    topicName              string   0-1  entity topicName  ignorable  class name  @topic
    partitions             []
      partitionIndex       int32         @partition
      leaderEpoch          int32
      newIsrWithEpochs     []       3+
        brokerId           int32         entity brokerId
        brokerEpoch        int64         default -1
      newIsr               []int32  0-2  entity brokerId
      leaderRecoveryState  int8     1+
      partitionEpoch       int32

response
  throttleTimeMs           int32         @throttle
  errorCode                int16         @error
  topics                   []
    topicId                uuid     2+   ignorable  @topicId
    topicName              string   0-1  entity topicName  ignorable  class name  @topic
    partitions             []
      partitionIndex       int32         @partition
      errorCode            int16         @error
      leaderId             int32         entity brokerId
      leaderEpoch          int32
      isr                  []int32       entity brokerId
      leaderRecoveryState  int8     1+   ignorable
      partitionEpoch       int32
