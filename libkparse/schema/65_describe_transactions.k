# SPDX-License-Identifier: MIT

api 65 DescribeTransactions  0  flexible 0+  listeners broker

request
  transactionalIds  []string  entity transactionalId  class name  @transactionalId
info transaction {transactionalIds}

response
  throttleTimeMs            int32    @throttle
  transactionStates         []
    errorCode               int16    @error
    transactionalId         string   entity transactionalId  class name  @transactionalId
    transactionState        string   class word
    transactionTimeoutMs    int32
    transactionStartTimeMs  int64
    producerId              int64    entity producerId  @producerId
    producerEpoch           int16    @producerEpoch
    topics                  []
      topic                 string   entity topicName  key  class name  @topic
      partitions            []int32  @partition
info {transactionStates: {transactionalId} {transactionState}}
