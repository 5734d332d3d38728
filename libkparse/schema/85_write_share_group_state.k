# SPDX-License-Identifier: MIT

api 85 WriteShareGroupState  0-1  flexible 0+  listeners broker

request
  groupId                    string      class name  @group
  topics                     []
    topicId                  uuid        @topicId
    partitions               []
      partition              int32       @partition
      stateEpoch             int32
      leaderEpoch            int32
      startOffset            int64
      deliveryCompleteCount  int32   1+  default -1  ignorable
      stateBatches           []
        firstOffset          int64
        lastOffset           int64
        deliveryState        int8
        deliveryCount        int16
info {topics @startOffset}

response
  results           []
    topicId         uuid    @topicId
    partitions      []
      partition     int32   @partition
      errorCode     int16   @error
      errorMessage  string  null  default null  class text
info {results}
