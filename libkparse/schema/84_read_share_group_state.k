# SPDX-License-Identifier: MIT

api 84 ReadShareGroupState  0  flexible 0+  listeners broker

request
  groupId          string  class name  @group
  topics           []
    topicId        uuid    @topicId
    partitions     []
      partition    int32   @partition
      leaderEpoch  int32
info {topics}

response
  results              []
    topicId            uuid    @topicId
    partitions         []
      partition        int32   @partition
      errorCode        int16   @error
      errorMessage     string  null  default null  class text
      stateEpoch       int32
      startOffset      int64
      stateBatches     []
        firstOffset    int64
        lastOffset     int64
        deliveryState  int8
        deliveryCount  int16
info {results @startOffset}
