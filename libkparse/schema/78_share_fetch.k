# SPDX-License-Identifier: MIT

api 78 ShareFetch  0-2  flexible 0+  removed 0  listeners broker

request
  groupId                     string       null  default null  entity groupId  class name  @group
  memberId                    string       null  class name  @member
  shareSessionEpoch           int32        @sessionEpoch
  maxWaitMs                   int32        @maxWait
  minBytes                    int32        @minBytes
  maxBytes                    int32        default 2147483647
  maxRecords                  int32    1+
  batchSize                   int32    1+
  shareAcquireMode            int8     2+  ignorable
  isRenewAck                  bool     2+
  topics                      []
    topicId                   uuid         key  @topicId
    partitions                []
      partitionIndex          int32        key  @partition
      partitionMaxBytes       int32    0
      acknowledgementBatches  []
        firstOffset           int64
        lastOffset            int64
        acknowledgeTypes      []int8
  forgottenTopicsData         []
    topicId                   uuid         @topicId
    partitions                []int32      @partition
info member {memberId} | {topics}
info acknowledges {topics.partitions.acknowledgementBatches: {firstOffset}-{lastOffset} {acknowledgeTypes}}

response
  throttleTimeMs               int32        @throttle
  errorCode                    int16        @error
  errorMessage                 string       null  default null  class text
  acquisitionLockTimeoutMs     int32    1+
  responses                    []
    topicId                    uuid         key  @topicId
    partitions                 []
      partitionIndex           int32        @partition
      errorCode                int16        @error
      errorMessage             string       null  default null  class text
      acknowledgeErrorCode     int16        @error
      acknowledgeErrorMessage  string       null  default null  class text
      currentLeader            struct
        leaderId               int32
        leaderEpoch            int32
      records                  records      null 0
      acquiredRecords          []
        firstOffset            int64
        lastOffset             int64
        deliveryCount          int16
  nodeEndpoints                []
    nodeId                     int32        entity brokerId  key  @brokerId
    host                       string       class name  @host
    port                       int32        @port
    rack                       string       null  default null  class name
info {responses} | acquired {responses.partitions.acquiredRecords: {firstOffset}-{lastOffset}}
