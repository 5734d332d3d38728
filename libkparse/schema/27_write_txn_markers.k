# SPDX-License-Identifier: MIT

api 27 WriteTxnMarkers  0-2  flexible 1+  removed 0  listeners broker

request
  markers               []
    producerId          int64        entity producerId  @producerId
    producerEpoch       int16        @producerEpoch
    transactionResult   bool
    topics              []
      name              string       entity topicName  class name  @topic
      partitionIndexes  []int32      @partition
    coordinatorEpoch    int32
    transactionVersion  int8     2+  ignorable
info {markers: {transactionResult commit/abort} producer {producerId} epoch {producerEpoch}} | {markers.topics}

response
  markers               []
    producerId          int64   entity producerId  @producerId
    topics              []
      name              string  entity topicName  class name  @topic
      partitions        []
        partitionIndex  int32   @partition
        errorCode       int16   @error
info {markers.topics}
