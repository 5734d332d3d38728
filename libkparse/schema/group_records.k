# SPDX-License-Identifier: MIT

area group-coordinator

key 0 LegacyOffsetCommitKey  0
  group      string  class name  @group
  topic      string  class name  @topic
  partition  int32   @partition

value 0 LegacyOffsetCommitValue  0
  offset           int64
  metadata         string  class data
  commitTimestamp  int64

key 1 OffsetCommitKey  0
  group      string  class name  @group
  topic      string  class name  @topic
  partition  int32   @partition

value 1 OffsetCommitValue  0-4  flexible 4+
  offset           int64
  leaderEpoch      int32   3+  default -1  ignorable
  metadata         string      class data
  commitTimestamp  int64
  topicId          uuid    4+  tag 0  ignorable  @topicId
  expireTimestamp  int64   1   default -1  ignorable

key 2 GroupMetadataKey  0
  group  string  class name  @group

value 2 GroupMetadataValue  0-4  flexible 4+
  protocolType           string      class word  @protocolType
  generation             int32       @generation
  protocol               string      null  class word  @protocolName
  leader                 string      null  class name  @member
  currentStateTimestamp  int64   2+  default -1  ignorable
  members                []
    memberId             string      class name  @member
    groupInstanceId      string  3+  null  default null  ignorable  class name
    clientId             string      class name
    clientHost           string      class name
    rebalanceTimeout     int32   1+  default -1  ignorable
    sessionTimeout       int32
    subscription         bytes       class data  @metadata
    assignment           bytes       class data  @assignment

key 3 ConsumerGroupMetadataKey  0
  groupId  string  class name  @group

value 3 ConsumerGroupMetadataValue  0  flexible 0+
  epoch         int32
  metadataHash  int64  tag 0

key 4 ConsumerGroupPartitionMetadataKey  0
  groupId  string  class name  @group

value 4 ConsumerGroupPartitionMetadataValue  0  flexible 0+
  topics               []
    topicId            uuid      @topicId
    topicName          string    class name  @topic
    numPartitions      int32
    partitionMetadata  []
      partition        int32     @partition
      racks            []string  class name

alternative 0 flexible in 3.5.0 .. 3.5.2
  epoch            int32
  topics           []
    topicId        uuid   @topicId
    numPartitions  int32

alternative 0 flexible in 3.6.0 .. 3.7.2
  epoch                int32
  topics               []
    topicId            uuid      @topicId
    topicName          string    class name  @topic
    numPartitions      int32
    partitionMetadata  []
      partition        int32     @partition
      racks            []string  class name

key 5 ConsumerGroupMemberMetadataKey  0
  groupId   string  class name  @group
  memberId  string  class name  @member

value 5 ConsumerGroupMemberMetadataValue  0  flexible 0+
  instanceId             string    null  class name
  rackId                 string    null  class name
  clientId               string    class name
  clientHost             string    class name
  subscribedTopicNames   []string  class name  @topic
  subscribedTopicRegex   string    null  class name
  rebalanceTimeoutMs     int32     default -1
  serverAssignor         string    null  class word
  classicMemberMetadata  struct    null  tag 0
    sessionTimeoutMs     int32
    supportedProtocols   []
      name               string    class word
      metadata           bytes     class data

alternative 0 flexible in 3.5.0 .. 3.5.2
  groupEpoch            int32
  instanceId            string    null  class name
  rackId                string    null  class name
  clientId              string    class name
  clientHost            string    class name
  subscribedTopicNames  []string  class name  @topic
  subscribedTopicRegex  string    null  class name
  assignors             []
    name                string    class word
    minimumVersion      int16
    maximumVersion      int16
    reason              int8
    version             int16
    metadata            bytes     class data

alternative 0 flexible in 3.6.0 .. 3.7.2
  instanceId            string    null  class name
  rackId                string    null  class name
  clientId              string    class name
  clientHost            string    class name
  subscribedTopicNames  []string  class name  @topic
  subscribedTopicRegex  string    null  class name
  rebalanceTimeoutMs    int32
  serverAssignor        string    null  class word
  assignors             []
    name                string    class word
    minimumVersion      int16
    maximumVersion      int16
    reason              int8
    version             int16
    metadata            bytes     class data

key 6 ConsumerGroupTargetAssignmentMetadataKey  0
  groupId  string  class name  @group

value 6 ConsumerGroupTargetAssignmentMetadataValue  0  flexible 0+
  assignmentEpoch      int32
  assignmentTimestamp  int64  tag 0  ignorable

key 7 ConsumerGroupTargetAssignmentMemberKey  0
  groupId   string  class name  @group
  memberId  string  class name  @member

value 7 ConsumerGroupTargetAssignmentMemberValue  0  flexible 0+
  topicPartitions  []
    topicId        uuid     @topicId
    partitions     []int32  @partition

alternative 0 flexible in 3.5.0 .. 3.7.2
  error            int8
  topicPartitions  []
    topicId        uuid     @topicId
    partitions     []int32  @partition
  metadataVersion  int16
  metadataBytes    bytes    class data

key 8 ConsumerGroupCurrentMemberAssignmentKey  0
  groupId   string  class name  @group
  memberId  string  class name  @member

value 8 ConsumerGroupCurrentMemberAssignmentValue  0  flexible 0+
  memberEpoch                  int32    @generation
  previousMemberEpoch          int32
  state                        int8
  assignedPartitions           []
    topicId                    uuid     @topicId
    partitions                 []int32  @partition
    assignmentEpochs           []int32  null  tag 0
  partitionsPendingRevocation  []
    topicId                    uuid     @topicId
    partitions                 []int32  @partition
    assignmentEpochs           []int32  null  tag 0

alternative 0 flexible in 3.5.0 .. 3.5.2
  memberEpoch      int32    @generation
  error            int8
  topicPartitions  []
    topicId        uuid     @topicId
    partitions     []int32  @partition
  metadataVersion  int16
  metadataBytes    bytes    class data

alternative 0 flexible in 3.6.0 .. 3.7.2
  memberEpoch                  int32    @generation
  previousMemberEpoch          int32
  targetMemberEpoch            int32
  assignedPartitions           []
    topicId                    uuid     @topicId
    partitions                 []int32  @partition
  partitionsPendingRevocation  []
    topicId                    uuid     @topicId
    partitions                 []int32  @partition
  partitionsPendingAssignment  []
    topicId                    uuid     @topicId
    partitions                 []int32  @partition
  error                        int8
  metadataVersion              int16
  metadataBytes                bytes    class data

key 10 ShareGroupMemberMetadataKey  0
  groupId   string  class name  @group
  memberId  string  class name  @member

value 10 ShareGroupMemberMetadataValue  0  flexible 0+
  rackId                string    null  class name
  clientId              string    class name
  clientHost            string    class name
  subscribedTopicNames  []string  class name  @topic

key 11 ShareGroupMetadataKey  0
  groupId  string  class name  @group

value 11 ShareGroupMetadataValue  0  flexible 0+
  epoch         int32
  metadataHash  int64

alternative 0 flexible in 3.9.0-rc3 .. br-4.0
  epoch  int32

key 12 ShareGroupTargetAssignmentMetadataKey  0
  groupId  string  class name  @group

value 12 ShareGroupTargetAssignmentMetadataValue  0  flexible 0+
  assignmentEpoch      int32
  assignmentTimestamp  int64  tag 0  ignorable

key 13 ShareGroupTargetAssignmentMemberKey  0
  groupId   string  class name  @group
  memberId  string  class name  @member

value 13 ShareGroupTargetAssignmentMemberValue  0  flexible 0+
  topicPartitions  []
    topicId        uuid     @topicId
    partitions     []int32  @partition

key 14 ShareGroupCurrentMemberAssignmentKey  0
  groupId   string  class name  @group
  memberId  string  class name  @member

value 14 ShareGroupCurrentMemberAssignmentValue  0  flexible 0+
  memberEpoch          int32    @generation
  previousMemberEpoch  int32
  state                int8
  assignedPartitions   []
    topicId            uuid     @topicId
    partitions         []int32  @partition

key 15 ShareGroupStatePartitionMetadataKey  0
  groupId  string  class name  @group

value 15 ShareGroupStatePartitionMetadataValue  0  flexible 0+
  initializingTopics  []
    topicId           uuid     @topicId
    topicName         string   class name  @topic
    partitions        []int32  @partition
  initializedTopics   []
    topicId           uuid     @topicId
    topicName         string   class name  @topic
    partitions        []int32  @partition
  deletingTopics      []
    topicId           uuid     @topicId
    topicName         string   class name  @topic

alternative 0 flexible in 4.0.0 .. br-4.0
  initializedTopics  []
    topicId          uuid     @topicId
    topicName        string   class name  @topic
    partitions       []int32  @partition
  deletingTopics     []
    topicId          uuid     @topicId
    topicName        string   class name  @topic

key 16 ConsumerGroupRegularExpressionKey  0
  groupId            string  class name  @group
  regularExpression  string  class name

value 16 ConsumerGroupRegularExpressionValue  0  flexible 0+
  topics     []string  class name  @topic
  version    int64
  timestamp  int64

key 17 StreamsGroupMetadataKey  0
  groupId  string  class name  @group

value 17 StreamsGroupMetadataValue  0  flexible 0+
  epoch                           int32
  metadataHash                    int64
  validatedTopologyEpoch          int32   tag 0  default -1
  lastAssignmentConfigs           []      null  tag 1
    key                           string  class word
    value                         string  class data
  storedDescriptionTopologyEpoch  int32   tag 2  default -1
  failedDescriptionTopologyEpoch  int32   tag 3  default -1

key 19 StreamsGroupMemberMetadataKey  0
  groupId   string  class name  @group
  memberId  string  class name  @member

value 19 StreamsGroupMemberMetadataValue  0  flexible 0+
  instanceId          string  null  class name
  rackId              string  null  class name
  clientId            string  class name
  clientHost          string  class name
  rebalanceTimeoutMs  int32   default -1
  topologyEpoch       int32
  processId           string  class name
  userEndpoint        struct  null  default null
    host              string  class name
    port              uint16
  clientTags          []
    key               string  class name
    value             string  class data

key 20 StreamsGroupTargetAssignmentMetadataKey  0
  groupId  string  class name  @group

value 20 StreamsGroupTargetAssignmentMetadataValue  0  flexible 0+
  assignmentEpoch      int32
  assignmentTimestamp  int64  tag 0  ignorable

key 21 StreamsGroupTargetAssignmentMemberKey  0
  groupId   string  class name  @group
  memberId  string  class name  @member

value 21 StreamsGroupTargetAssignmentMemberValue  0  flexible 0+
  activeTasks      []
    subtopologyId  string   class name
    partitions     []int32  @partition
  standbyTasks     []
    subtopologyId  string   class name
    partitions     []int32  @partition
  warmupTasks      []
    subtopologyId  string   class name
    partitions     []int32  @partition

key 22 StreamsGroupCurrentMemberAssignmentKey  0
  groupId   string  class name  @group
  memberId  string  class name  @member

value 22 StreamsGroupCurrentMemberAssignmentValue  0  flexible 0+
  memberEpoch                    int32    @generation
  previousMemberEpoch            int32
  state                          int8
  activeTasks                    []
    subtopologyId                string   class name
    partitions                   []int32  @partition
    assignmentEpochs             []int32  null  tag 0
  standbyTasks                   []
    subtopologyId                string   class name
    partitions                   []int32  @partition
    assignmentEpochs             []int32  null  tag 0
  warmupTasks                    []
    subtopologyId                string   class name
    partitions                   []int32  @partition
    assignmentEpochs             []int32  null  tag 0
  activeTasksPendingRevocation   []
    subtopologyId                string   class name
    partitions                   []int32  @partition
    assignmentEpochs             []int32  null  tag 0
  standbyTasksPendingRevocation  []
    subtopologyId                string   class name
    partitions                   []int32  @partition
    assignmentEpochs             []int32  null  tag 0
  warmupTasksPendingRevocation   []
    subtopologyId                string   class name
    partitions                   []int32  @partition
    assignmentEpochs             []int32  null  tag 0

key 23 StreamsGroupTopologyKey  0
  groupId  string  class name  @group

value 23 StreamsGroupTopologyValue  0  flexible 0+
  epoch                        int32
  subtopologies                []
    subtopologyId              string    class name
    sourceTopics               []string  class name  @topic
    sourceTopicRegex           []string  class name
    stateChangelogTopics       []
      name                     string    class name  @topic
      partitions               int32     @partition
      replicationFactor        int16
      topicConfigs             []
        key                    string    class word
        value                  string    class data
    repartitionSinkTopics      []string  class name  @topic
    repartitionSourceTopics    []
      name                     string    class name  @topic
      partitions               int32     @partition
      replicationFactor        int16
      topicConfigs             []
        key                    string    class word
        value                  string    class data
    copartitionGroups          []
      sourceTopics             []int16
      sourceTopicRegex         []int16
      repartitionSourceTopics  []int16

early-data 9 ShareGroupPartitionMetadataKey  9  removed 9
  groupId  string  class name  @group

early-data 9 ShareGroupPartitionMetadataValue  0  flexible 0+  removed 0
  topics               []
    topicId            uuid      @topicId
    topicName          string    class name  @topic
    numPartitions      int32
    partitionMetadata  []
      partition        int32     @partition
      racks            []string  class name

alternative 0 flexible in 3.9.0-rc3 .. 3.9.2-rc0
  initializedTopics  []
    topicId          uuid     @topicId
    topicName        string   class name  @topic
    partitions       []int32  @partition
  deletingTopics     []
    topicId          uuid     @topicId
    topicName        string   class name  @topic
