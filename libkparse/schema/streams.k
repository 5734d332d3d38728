# SPDX-License-Identifier: MIT

area streams

data SubscriptionInfoData  1-11  was SubscriptionInfo
  version                 int32
  latestSupportedVersion  int32   3+   default -1
  processId               uuid
  prevTasks               []      1-6
    topicGroupId          int32
    partition             int32        @partition
  standbyTasks            []      1-6
    topicGroupId          int32
    partition             int32        @partition
  userEndPoint            bytes   2+   class data
  taskOffsetSums          []      7+
    topicGroupId          int32
    partition             int32   10+  @partition
    offsetSum             int64   10+
    namedTopology         string  10+  null  class name
    partitionToOffsetSum  []      7-9
      partition           int32        @partition
      offsetSum           int64
  uniqueField             int8    8+
  errorCode               int32   9+
  clientTags              []      11+
    key                   bytes        class data
    value                 bytes        class data
