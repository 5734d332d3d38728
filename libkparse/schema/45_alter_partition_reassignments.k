# SPDX-License-Identifier: MIT

api 45 AlterPartitionReassignments  0-1  flexible 0+  listeners broker,controller

request
  timeoutMs                     int32        default 60000
  allowReplicationFactorChange  bool     1+  default true
  topics                        []
    name                        string       entity topicName  class name  @topic
    partitions                  []
      partitionIndex            int32        @partition
      replicas                  []int32      null  default null  entity brokerId
info {topics} | to brokers {topics.partitions: {replicas}}

response
  throttleTimeMs                int32       @throttle
  allowReplicationFactorChange  bool    1+  default true  ignorable
  errorCode                     int16       @error
  errorMessage                  string      null  class text
  responses                     []
    name                        string      entity topicName  class name  @topic
    partitions                  []
      partitionIndex            int32       @partition
      errorCode                 int16       @error
      errorMessage              string      null  class text
info {responses}
