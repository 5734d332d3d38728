# SPDX-License-Identifier: MIT

api 0 Produce  0-13  flexible 9+  removed 0-2  listeners broker

request
  transactionalId  string   3+    null  default null  entity transactionalId  class name  @transactionalId
  acks             int16          @acks
  timeoutMs        int32
  topicData        []
    topicId        uuid     13+   key  ignorable  @topicId
    name           string   0-12  entity topicName  key  ignorable  class name  @topic
    partitionData  []
      index        int32          @partition
      records      records        null
info transaction {transactionalId} | {topicData}

response
  responses                     []
    topicId                     uuid    13+   key  ignorable  @topicId
    name                        string  0-12  entity topicName  key  ignorable  class name  @topic
    partitionResponses          []
      index                     int32         @partition
      errorCode                 int16         @error
      baseOffset                int64         @offset
      logAppendTimeMs           int64   2+    default -1  ignorable
      logStartOffset            int64   5+    default -1  ignorable
      recordErrors              []      8+    ignorable
        batchIndex              int32
        batchIndexErrorMessage  string        null  default null  class text
      errorMessage              string  8+    null  default null  ignorable  class text
      currentLeader             struct  10+   tag 0
        leaderId                int32         default -1  entity brokerId
        leaderEpoch             int32         default -1
  throttleTimeMs                int32   1+    ignorable  @throttle
  nodeEndpoints                 []      10+   tag 0
    nodeId                      int32         entity brokerId  key  @brokerId
    host                        string        class name  @host
    port                        int32         @port
    rack                        string        null  default null  class name
info {responses @baseOffset}
