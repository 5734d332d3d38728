# SPDX-License-Identifier: MIT

api 66 ListTransactions  0-2  flexible 0+  listeners broker

request
  stateFilters            []string      class word
  producerIdFilters       []int64       entity producerId  @producerId
  durationFilter          int64     1+  default -1
  transactionalIdPattern  string    2+  null  default null  class name
info state {stateFilters} | producer {producerIdFilters} | matching {transactionalIdPattern}

response
  throttleTimeMs       int32     @throttle
  errorCode            int16     @error
  unknownStateFilters  []string  class word
  transactionStates    []
    transactionalId    string    entity transactionalId  class name  @transactionalId
    producerId         int64     entity producerId  @producerId
    transactionState   string    class word
info {transactionStates or no transactions: {transactionalId} {transactionState}}
