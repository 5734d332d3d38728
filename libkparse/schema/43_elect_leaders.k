# SPDX-License-Identifier: MIT

api 43 ElectLeaders  0-2  flexible 2+  was ElectPreferredLeaders  listeners broker,controller

request
  electionType     int8     1+
  topicPartitions  []           null
    topic          string       entity topicName  key  class name  @topic
    partitions     []int32      @partition
  timeoutMs        int32        default 60000
info {electionType} | {topicPartitions null all topics} | {topicPartitions}

response
  throttleTimeMs          int32       @throttle
  errorCode               int16   1+  @error
  replicaElectionResults  []
    topic                 string      entity topicName  class name  @topic
    partitionResult       []
      partitionId         int32       @partition
      errorCode           int16       @error
      errorMessage        string      null  class text
info {replicaElectionResults}
