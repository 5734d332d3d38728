# SPDX-License-Identifier: MIT

data ConsumerProtocolAssignment  0-3
  assignedPartitions  []
    topic             string   entity topicName  key  class name  @topic
    partitions        []int32  @partition
  userData            bytes    null  default null  zerocopy  class data
info {assignedPartitions}

data ConsumerProtocolSubscription  0-3
  topics           []string      class name  @topic
  userData         bytes         null  default null  zerocopy  class data
  ownedPartitions  []        1+  ignorable
    topic          string        entity topicName  key  class name  @topic
    partitions     []int32       @partition
  generationId     int32     2+  default -1  ignorable  @generation
  rackId           string    3+  null  default null  ignorable  class name
info {topics}
