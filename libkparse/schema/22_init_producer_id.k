# SPDX-License-Identifier: MIT

api 22 InitProducerId  0-6  flexible 2+  unstable 6  listeners broker

request
  transactionalId       string      null  entity transactionalId  class name  @transactionalId
  transactionTimeoutMs  int32
  producerId            int64   3+  default -1  entity producerId  @producerId
  producerEpoch         int16   3+  default -1  @producerEpoch
  enable2Pc             bool    6+
  keepPreparedTxn       bool    6+
info transaction {transactionalId} | producer {producerId} epoch {producerEpoch}

response
  throttleTimeMs           int32      ignorable  @throttle
  errorCode                int16      @error
  producerId               int64      default -1  entity producerId  @producerId
  producerEpoch            int16      @producerEpoch
  ongoingTxnProducerId     int64  6+  default -1  entity producerId  @producerId
  ongoingTxnProducerEpoch  int16  6+  default -1
info producer {producerId} epoch {producerEpoch}
