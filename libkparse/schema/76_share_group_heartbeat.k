# SPDX-License-Identifier: MIT

api 76 ShareGroupHeartbeat  0-1  flexible 0+  removed 0  listeners broker

request
  groupId               string    entity groupId  class name  @group
  memberId              string    class name  @member
  memberEpoch           int32     @generation
  rackId                string    null  default null  class name
  subscribedTopicNames  []string  null  default null  entity topicName  class name  @topic
info epoch {memberEpoch} | member {memberId} | subscribes to {subscribedTopicNames}

response
  throttleTimeMs       int32    @throttle
  errorCode            int16    @error
  errorMessage         string   null  default null  class text
  memberId             string   null  default null  class name  @member
  memberEpoch          int32    @generation
  heartbeatIntervalMs  int32
  assignment           struct   null  default null
    topicPartitions    []
      topicId          uuid     @topicId
      partitions       []int32  @partition
info epoch {memberEpoch} | member {memberId} | assigned {assignment.topicPartitions or nothing}
