# SPDX-License-Identifier: MIT

api 28 TxnOffsetCommit  0-6  flexible 3+  listeners broker

request
  transactionalId            string       entity transactionalId  class name  @transactionalId
  groupId                    string       entity groupId  class name  @group
  producerId                 int64        entity producerId  @producerId
  producerEpoch              int16        @producerEpoch
  generationIdOrMemberEpoch  int32   3+   default -1  @generation
  memberId                   string  3+   class name  @member
  groupInstanceId            string  3+   null  default null  class name
  topics                     []
    topicId                  uuid    6+   ignorable  @topicId
    name                     string  0-5  entity topicName  ignorable  class name  @topic
    partitions               []
      partitionIndex         int32        @partition
      committedOffset        int64
      committedLeaderEpoch   int32   2+   default -1  ignorable
      committedMetadata      string       null  class data
info transaction {transactionalId} | generation {generationIdOrMemberEpoch} | {topics @committedOffset}

response
  throttleTimeMs      int32        @throttle
  topics              []
    topicId           uuid    6+   ignorable  @topicId
    name              string  0-5  entity topicName  ignorable  class name  @topic
    partitions        []
      partitionIndex  int32        @partition
      errorCode       int16        @error
info {topics}
