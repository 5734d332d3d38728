# SPDX-License-Identifier: MIT

api 79 ShareAcknowledge  0-2  flexible 0+  removed 0  listeners broker

request
  groupId                     string      null  default null  entity groupId  class name  @group
  memberId                    string      null  class name  @member
  shareSessionEpoch           int32       @sessionEpoch
  isRenewAck                  bool    2+
  topics                      []
    topicId                   uuid        key  @topicId
    partitions                []
      partitionIndex          int32       key  @partition
      acknowledgementBatches  []
        firstOffset           int64
        lastOffset            int64
        acknowledgeTypes      []int8
info member {memberId} | {topics}
info acknowledges {topics.partitions.acknowledgementBatches: {firstOffset}-{lastOffset} {acknowledgeTypes}}

response
  throttleTimeMs            int32       @throttle
  errorCode                 int16       @error
  errorMessage              string      null  default null  class text
  acquisitionLockTimeoutMs  int32   2+  ignorable
  responses                 []
    topicId                 uuid        key  @topicId
    partitions              []
      partitionIndex        int32       @partition
      errorCode             int16       @error
      errorMessage          string      null  default null  class text
      currentLeader         struct
        leaderId            int32
        leaderEpoch         int32
  nodeEndpoints             []
    nodeId                  int32       entity brokerId  key  @brokerId
    host                    string      class name  @host
    port                    int32       @port
    rack                    string      null  default null  class name
info {responses}
