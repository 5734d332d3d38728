# SPDX-License-Identifier: MIT

area transaction-coordinator

key 0 TransactionLogKey  0
  transactionalId  string  class name  @transactionalId

value 0 TransactionLogValue  0-1  flexible 1+
  producerId                        int64        @producerId
  previousProducerId                int64    1+  tag 0  default -1
  nextProducerId                    int64    1+  tag 1  default -1
  producerEpoch                     int16        @producerEpoch
  nextProducerEpoch                 int16    1+  tag 3  default -1
  transactionTimeoutMs              int32
  transactionStatus                 int8
  transactionPartitions             []           null
    topic                           string       class name  @topic
    partitionIds                    []int32      @partition
  transactionLastUpdateTimestampMs  int64
  transactionStartTimestampMs       int64
  clientTransactionVersion          int16    1+  tag 2
