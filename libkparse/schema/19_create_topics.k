# SPDX-License-Identifier: MIT

api 19 CreateTopics  0-7  flexible 5+  removed 0-1  listeners broker,controller

request
  topics               []
    name               string       entity topicName  key  class name  @topic
    numPartitions      int32
    replicationFactor  int16
    assignments        []
      partitionIndex   int32        key  @partition
      brokerIds        []int32      entity brokerId
    configs            []
      name             string       key  class word  @configName
      value            string       null  class data  @configValue
  timeoutMs            int32        default 60000
  validateOnly         bool     1+
info {topics: {name}, partitions {numPartitions}, replicas {replicationFactor}} | {validateOnly validate only/}

response
  throttleTimeMs          int32   2+  ignorable  @throttle
  topics                  []
    name                  string      entity topicName  key  class name  @topic
    topicId               uuid    7+  ignorable  @topicId
    errorCode             int16       @error
    errorMessage          string  1+  null  ignorable  class text
    topicConfigErrorCode  int16   5+  tag 0  ignorable  @error
    numPartitions         int32   5+  default -1  ignorable
    replicationFactor     int16   5+  default -1  ignorable
    configs               []      5+  null  ignorable
      name                string      class word  @configName
      value               string      null  class data  @configValue
      readOnly            bool
      configSource        int8        default -1  ignorable
      isSensitive         bool        @configSensitive
info {topics}
