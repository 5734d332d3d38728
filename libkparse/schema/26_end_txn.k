# SPDX-License-Identifier: MIT

api 26 EndTxn  0-5  flexible 3+  listeners broker

request
  transactionalId  string  entity transactionalId  class name  @transactionalId
  producerId       int64   entity producerId  @producerId
  producerEpoch    int16   @producerEpoch
  committed        bool
info {committed commit/abort} transaction {transactionalId} | producer {producerId} epoch {producerEpoch}

response
  throttleTimeMs  int32      @throttle
  errorCode       int16      @error
  producerId      int64  5+  default -1  entity producerId  ignorable  @producerId
  producerEpoch   int16  5+  default -1  ignorable  @producerEpoch
info producer {producerId} epoch {producerEpoch}
