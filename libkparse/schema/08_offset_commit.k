# SPDX-License-Identifier: MIT

api 8 OffsetCommit  0-10  flexible 8+  removed 0-1  listeners broker

request
  groupId                    string       entity groupId  class name  @group
  generationIdOrMemberEpoch  int32   1+   default -1  ignorable  @generation
  memberId                   string  1+   ignorable  class name  @member
  groupInstanceId            string  7+   null  default null  class name
  retentionTimeMs            int64   2-4  default -1  ignorable
  topics                     []
    topicId                  uuid    10+  ignorable  @topicId
    name                     string  0-9  entity topicName  ignorable  class name  @topic
    partitions               []
      partitionIndex         int32        @partition
      committedOffset        int64
      committedLeaderEpoch   int32   6+   default -1  ignorable
      commitTimestamp        int64   1    default -1
      committedMetadata      string       null  class data
info generation {generationIdOrMemberEpoch} | member {memberId} | {topics @committedOffset}

response
  throttleTimeMs      int32   3+   ignorable  @throttle
  topics              []
    topicId           uuid    10+  ignorable  @topicId
    name              string  0-9  entity topicName  ignorable  class name  @topic
    partitions        []
      partitionIndex  int32        @partition
      errorCode       int16        @error
info {topics}
