# SPDX-License-Identifier: MIT

api 69 ConsumerGroupDescribe  0-1  flexible 0+  listeners broker

request
  groupIds                     []string  entity groupId  class name  @group
  includeAuthorizedOperations  bool
info none

response
  throttleTimeMs            int32         @throttle
  groups                    []
    errorCode               int16         @error
    errorMessage            string        null  default null  class text
    groupId                 string        entity groupId  class name  @group
    groupState              string        class word
    groupEpoch              int32
    assignmentEpoch         int32
    assignorName            string        class word
    members                 []
      memberId              string        class name  @member
      instanceId            string        null  default null  class name
      rackId                string        null  default null  class name
      memberEpoch           int32         @generation
      clientId              string        class name
      clientHost            string        class name
      subscribedTopicNames  []string      entity topicName  class name  @topic
      subscribedTopicRegex  string        null  default null  class name
      assignment            struct
        topicPartitions     []
          topicId           uuid          @topicId
          topicName         string        entity topicName  class name  @topic
          partitions        []int32       @partition
      targetAssignment      struct
        topicPartitions     []
          topicId           uuid          @topicId
          topicName         string        entity topicName  class name  @topic
          partitions        []int32       @partition
      memberType            int8      1+  default -1  ignorable
    authorizedOperations    int32         default -2147483648
info {groups.groupState} | {groups.members count member} | epoch {groups.groupEpoch}

alternative 0 flexible in 3.7.0 .. 3.7.2
  throttleTimeMs            int32     @throttle
  groups                    []
    errorCode               int16     @error
    errorMessage            string    null  class text
    groupId                 string    class name  @group
    groupState              string    class word
    groupEpoch              int32
    assignmentEpoch         int32
    assignorName            string    class word
    members                 []
      memberId              string    class name  @member
      instanceId            string    null  class name
      rackId                string    null  class name
      memberEpoch           int32     @generation
      clientId              string    class name
      clientHost            string    class name
      subscribedTopicNames  []string  class name  @topic
      subscribedTopicRegex  string    null  class name
      assignment            struct
        topicPartitions     []
          topicId           uuid      @topicId
          topicName         string    class name  @topic
          partitions        []int32   @partition
        error               int8
        metadataVersion     int32
        metadataBytes       bytes     class data
      targetAssignment      struct
        topicPartitions     []
          topicId           uuid      @topicId
          topicName         string    class name  @topic
          partitions        []int32   @partition
        error               int8
        metadataVersion     int32
        metadataBytes       bytes     class data
    authorizedOperations    int32
