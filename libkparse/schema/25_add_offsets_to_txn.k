# SPDX-License-Identifier: MIT

api 25 AddOffsetsToTxn  0-4  flexible 3+  listeners broker

request
  transactionalId  string  entity transactionalId  class name  @transactionalId
  producerId       int64   entity producerId  @producerId
  producerEpoch    int16   @producerEpoch
  groupId          string  entity groupId  class name  @group
info transaction {transactionalId}

response
  throttleTimeMs  int32  @throttle
  errorCode       int16  @error
info none
