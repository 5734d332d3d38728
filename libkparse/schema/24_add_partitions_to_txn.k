# SPDX-License-Identifier: MIT

api 24 AddPartitionsToTxn  0-5  flexible 3+  listeners broker

request
  transactions               []       4+
    transactionalId          string        entity transactionalId  key  class name  @transactionalId
    producerId               int64         entity producerId  @producerId
    producerEpoch            int16         @producerEpoch
    verifyOnly               bool
    topics                   []
      name                   string        entity topicName  key  class name  @topic
      partitions             []int32       @partition
  v3AndBelowTransactionalId  string   0-3  entity transactionalId  class name  @transactionalId
  v3AndBelowProducerId       int64    0-3  entity producerId  @producerId
  v3AndBelowProducerEpoch    int16    0-3  @producerEpoch
  v3AndBelowTopics           []       0-3
    name                     string        entity topicName  key  class name  @topic
    partitions               []int32       @partition
info transaction {v3AndBelowTransactionalId,transactions.transactionalId} | {v3AndBelowTopics,transactions.topics}
info {transactions.verifyOnly verify only/}

response
  throttleTimeMs            int32        @throttle
  errorCode                 int16   4+   ignorable  @error
  resultsByTransaction      []      4+
    transactionalId         string       entity transactionalId  key  class name  @transactionalId
    topicResults            []
      name                  string       entity topicName  key  class name  @topic
      resultsByPartition    []
        partitionIndex      int32        key  @partition
        partitionErrorCode  int16        @error
  resultsByTopicV3AndBelow  []      0-3
    name                    string       entity topicName  key  class name  @topic
    resultsByPartition      []
      partitionIndex        int32        key  @partition
      partitionErrorCode    int16        @error
info {resultsByTopicV3AndBelow,resultsByTransaction.topicResults}
