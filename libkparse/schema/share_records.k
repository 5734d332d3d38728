# SPDX-License-Identifier: MIT

area share-coordinator

key 0 ShareSnapshotKey  0
  groupId    string  class name  @group
  topicId    uuid    @topicId
  partition  int32   @partition

value 0 ShareSnapshotValue  0  flexible 0+
  snapshotEpoch          int32
  stateEpoch             int32
  leaderEpoch            int32
  startOffset            int64
  deliveryCompleteCount  int32  tag 0  default -1
  createTimestamp        int64
  writeTimestamp         int64
  stateBatches           []
    firstOffset          int64
    lastOffset           int64
    deliveryState        int8
    deliveryCount        int16

alternative 0 flexible in 4.0.0 .. br-4.0
  snapshotEpoch    uint16
  stateEpoch       int32
  leaderEpoch      int32
  startOffset      int64
  stateBatches     []
    firstOffset    int64
    lastOffset     int64
    deliveryState  int8
    deliveryCount  int16

key 1 ShareUpdateKey  0
  groupId    string  class name  @group
  topicId    uuid    @topicId
  partition  int32   @partition

value 1 ShareUpdateValue  0  flexible 0+
  snapshotEpoch          int32
  leaderEpoch            int32
  startOffset            int64
  deliveryCompleteCount  int32  tag 0  default -1
  stateBatches           []
    firstOffset          int64
    lastOffset           int64
    deliveryState        int8
    deliveryCount        int16

alternative 0 flexible in 4.0.0 .. br-4.0
  snapshotEpoch    uint16
  leaderEpoch      int32
  startOffset      int64
  stateBatches     []
    firstOffset    int64
    lastOffset     int64
    deliveryState  int8
    deliveryCount  int16
