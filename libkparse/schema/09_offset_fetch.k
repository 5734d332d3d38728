# SPDX-License-Identifier: MIT

api 9 OffsetFetch  0-10  flexible 6+  removed 0  listeners broker

request
  groups                []       8+
    groupId             string        entity groupId  class name  @group
    memberId            string   9+   null  default null  ignorable  class name  @member
    memberEpoch         int32    9+   default -1  ignorable  @generation
    topics              []            null
      topicId           uuid     10+  ignorable  @topicId
      name              string   8-9  entity topicName  ignorable  class name  @topic
      partitionIndexes  []int32       @partition
  groupId               string   0-7  entity groupId  class name  @group
  topics                []       0-7  null 2-7
    name                string        entity topicName  class name  @topic
    partitionIndexes    []int32       @partition
  requireStable         bool     7+
info {topics,groups.topics null all topics} | {topics,groups.topics}

response
  throttleTimeMs              int32   3+   ignorable  @throttle
  groups                      []      8+
    groupId                   string       entity groupId  class name  @group
    topics                    []
      topicId                 uuid    10+  ignorable  @topicId
      name                    string  8-9  entity topicName  ignorable  class name  @topic
      partitions              []
        partitionIndex        int32        @partition
        committedOffset       int64
        committedLeaderEpoch  int32        default -1  ignorable
        metadata              string       null  class data
        errorCode             int16        @error
    errorCode                 int16        @error
  topics                      []      0-7
    name                      string       entity topicName  class name  @topic
    partitions                []
      partitionIndex          int32        @partition
      committedOffset         int64
      committedLeaderEpoch    int32   5-7  default -1  ignorable
      metadata                string       null  class data
      errorCode               int16        @error
  errorCode                   int16   2-7  ignorable  @error
info {topics,groups.topics @committedOffset}
