# SPDX-License-Identifier: MIT

api 77 ShareGroupDescribe  0-1  flexible 0+  removed 0  listeners broker

request
  groupIds                     []string  entity groupId  class name  @group
  includeAuthorizedOperations  bool
info none

response
  throttleTimeMs            int32     @throttle
  groups                    []
    errorCode               int16     @error
    errorMessage            string    null  default null  class text
    groupId                 string    entity groupId  class name  @group
    groupState              string    class word
    groupEpoch              int32
    assignmentEpoch         int32
    assignorName            string    class word
    members                 []
      memberId              string    class name  @member
      rackId                string    null  default null  class name
      memberEpoch           int32     @generation
      clientId              string    class name
      clientHost            string    class name
      subscribedTopicNames  []string  entity topicName  class name  @topic
      assignment            struct
        topicPartitions     []
          topicId           uuid      @topicId
          topicName         string    entity topicName  class name  @topic
          partitions        []int32   @partition
    authorizedOperations    int32     default -2147483648
info {groups.groupState} | {groups.members count member} | epoch {groups.groupEpoch}
