# SPDX-License-Identifier: MIT

api 68 ConsumerGroupHeartbeat  0-1  flexible 0+  listeners broker

request
  groupId               string        entity groupId  class name  @group
  memberId              string        class name  @member
  memberEpoch           int32         @generation
  instanceId            string        null  default null  class name
  rackId                string        null  default null  class name
  rebalanceTimeoutMs    int32         default -1
  subscribedTopicNames  []string      null  default null  entity topicName  class name  @topic
  subscribedTopicRegex  string    1+  null  default null  class name
  serverAssignor        string        null  default null  class word
  topicPartitions       []            null  default null
    topicId             uuid          @topicId
    partitions          []int32       @partition
info epoch {memberEpoch} | member {memberId} | instance {instanceId}
info subscribes to {subscribedTopicNames,subscribedTopicRegex} | owns {topicPartitions or nothing}

alternative 0 flexible in 3.5.0 .. 3.6.2
  groupId               string    class name  @group
  memberId              string    class name  @member
  memberEpoch           int32     @generation
  instanceId            string    null  class name
  rackId                string    null  class name
  rebalanceTimeoutMs    int32
  subscribedTopicNames  []string  null  class name  @topic
  subscribedTopicRegex  string    null  class name
  serverAssignor        string    null  class word
  clientAssignors       []        null
    name                string    class word
    minimumVersion      int16
    maximumVersion      int16
    reason              int8
    metadataVersion     int16
    metadataBytes       bytes     class data
  topicPartitions       []        null
    topicId             uuid      @topicId
    partitions          []int32   @partition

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

alternative 0 flexible in 3.5.0 .. 3.6.2
  throttleTimeMs             int32    @throttle
  errorCode                  int16    @error
  errorMessage               string   null  class text
  memberId                   string   null  class name  @member
  memberEpoch                int32    @generation
  shouldComputeAssignment    bool
  heartbeatIntervalMs        int32
  assignment                 struct   null
    error                    int8
    assignedTopicPartitions  []
      topicId                uuid     @topicId
      partitions             []int32  @partition
    pendingTopicPartitions   []
      topicId                uuid     @topicId
      partitions             []int32  @partition
    metadataVersion          int16
    metadataBytes            bytes    class data
