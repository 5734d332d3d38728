# SPDX-License-Identifier: MIT

api 90 DescribeShareGroupOffsets  0-1  flexible 0+  listeners broker

request
  groups          []
    groupId       string   entity groupId  class name  @group
    topics        []       null
      topicName   string   entity topicName  class name  @topic
      partitions  []int32  @partition
info {groups.topics null all topics} | {groups.topics}

response
  throttleTimeMs        int32       @throttle
  groups                []
    groupId             string      entity groupId  class name  @group
    topics              []
      topicName         string      entity topicName  class name  @topic
      topicId           uuid        @topicId
      partitions        []
        partitionIndex  int32       @partition
        startOffset     int64
        leaderEpoch     int32
        lag             int64   1+  default -1  ignorable
        errorCode       int16       @error
        errorMessage    string      null  default null  class text
    errorCode           int16       @error
    errorMessage        string      null  default null  class text
info {groups.topics @startOffset}
