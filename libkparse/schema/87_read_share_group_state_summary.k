# SPDX-License-Identifier: MIT

api 87 ReadShareGroupStateSummary  0-1  flexible 0+  listeners broker

request
  groupId          string  class name  @group
  topics           []
    topicId        uuid    @topicId
    partitions     []
      partition    int32   @partition
      leaderEpoch  int32
info {topics}

response
  results                    []
    topicId                  uuid        @topicId
    partitions               []
      partition              int32       @partition
      errorCode              int16       @error
      errorMessage           string      null  default null  class text
      stateEpoch             int32
      leaderEpoch            int32
      startOffset            int64
      deliveryCompleteCount  int32   1+  default -1  ignorable
info {results @startOffset}

alternative 0 flexible in 3.9.0-rc3 .. br-4.0
  results           []
    topicId         uuid    @topicId
    partitions      []
      partition     int32   @partition
      errorCode     int16   @error
      errorMessage  string  null  class text
      stateEpoch    int32
      startOffset   int64
