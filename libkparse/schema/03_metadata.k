# SPDX-License-Identifier: MIT

api 3 Metadata  0-13  flexible 9+  listeners broker

request
  topics                              []            null 1+
    topicId                           uuid    10+   ignorable  @topicId
    name                              string        null 10+  entity topicName  class name  @topic
  allowAutoTopicCreation              bool    4+    default true
  includeClusterAuthorizedOperations  bool    8-10
  includeTopicAuthorizedOperations    bool    8+
info {topics null all topics} | {topics}

response
  throttleTimeMs               int32    3+    ignorable  @throttle
  brokers                      []
    nodeId                     int32          entity brokerId  key  @brokerId
    host                       string         class name  @host
    port                       int32          @port
    rack                       string   1+    null  default null  ignorable  class name
  clusterId                    string   2+    null  default null  ignorable  class name  @clusterId
  controllerId                 int32    1+    default -1  entity brokerId  ignorable
  topics                       []
    errorCode                  int16          @error
    name                       string         null 12+  entity topicName  key  class name  @topic
    topicId                    uuid     10+   ignorable  @topicId
    isInternal                 bool     1+    ignorable
    partitions                 []
      errorCode                int16          @error
      partitionIndex           int32          @partition
      leaderId                 int32          entity brokerId
      leaderEpoch              int32    7+    default -1  ignorable
      replicaNodes             []int32        entity brokerId
      isrNodes                 []int32        entity brokerId
      offlineReplicas          []int32  5+    entity brokerId  ignorable
    topicAuthorizedOperations  int32    8+    default -2147483648
  errorCode                    int16    13+   ignorable  @error
  clusterAuthorizedOperations  int32    8-10  default -2147483648
info {brokers count broker} | {topics}
rows brokers.host brokers.port topics.partitions.leaderId
