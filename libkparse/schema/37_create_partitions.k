# SPDX-License-Identifier: MIT

api 37 CreatePartitions  0-3  flexible 2+  listeners broker,controller

request
  topics         []
    name         string   entity topicName  key  class name  @topic
    count        int32
    assignments  []       null
      brokerIds  []int32  entity brokerId
  timeoutMs      int32
  validateOnly   bool
info {topics: {name} to {count} partitions} | {validateOnly validate only/}

response
  throttleTimeMs  int32   @throttle
  results         []
    name          string  entity topicName  class name  @topic
    errorCode     int16   @error
    errorMessage  string  null  default null  class text
info {results}
