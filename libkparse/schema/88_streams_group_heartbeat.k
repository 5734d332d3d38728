# SPDX-License-Identifier: MIT

api 88 StreamsGroupHeartbeat  0-1  flexible 0+  listeners broker

request
  groupId                        string    entity groupId  class name  @group
  memberId                       string    class name  @member
  memberEpoch                    int32     @generation
  endpointInformationEpoch       int32
  instanceId                     string    null  default null  class name
  rackId                         string    null  default null  class name
  rebalanceTimeoutMs             int32     default -1
  topology                       struct    null  default null
    epoch                        int32
    subtopologies                []
      subtopologyId              string    class name
      sourceTopics               []string  entity topicName  class name  @topic
      sourceTopicRegex           []string  class name
      stateChangelogTopics       []
        name                     string    entity topicName  class name  @topic
        partitions               int32     @partition
        replicationFactor        int16
        topicConfigs             []
          key                    string    class word
          value                  string    class data
      repartitionSinkTopics      []string  entity topicName  class name  @topic
      repartitionSourceTopics    []
        name                     string    entity topicName  class name  @topic
        partitions               int32     @partition
        replicationFactor        int16
        topicConfigs             []
          key                    string    class word
          value                  string    class data
      copartitionGroups          []
        sourceTopics             []int16
        sourceTopicRegex         []int16
        repartitionSourceTopics  []int16
  activeTasks                    []        null  default null
    subtopologyId                string    class name
    partitions                   []int32   @partition
  standbyTasks                   []        null  default null
    subtopologyId                string    class name
    partitions                   []int32   @partition
  warmupTasks                    []        null  default null
    subtopologyId                string    class name
    partitions                   []int32   @partition
  processId                      string    null  default null  class name
  userEndpoint                   struct    null  default null
    host                         string    class name
    port                         uint16
  clientTags                     []        null  default null
    key                          string    class name
    value                        string    class data
  taskOffsets                    []        null  default null
    subtopologyId                string    class name
    partition                    int32     @partition
    offset                       int64
  taskEndOffsets                 []        null  default null
    subtopologyId                string    class name
    partition                    int32     @partition
    offset                       int64
  shutdownApplication            bool
info epoch {memberEpoch} | member {memberId} | {shutdownApplication shuts down the application/}
info owns {activeTasks or nothing: {subtopologyId} {partitions}}

response
  throttleTimeMs               int32        @throttle
  errorCode                    int16        @error
  errorMessage                 string       null  default null  class text
  memberId                     string       class name  @member
  memberEpoch                  int32        @generation
  heartbeatIntervalMs          int32
  acceptableRecoveryLagLegacy  int32    0
  taskOffsetIntervalMs         int32
  acceptableRecoveryLag        int64    1+  default -1  ignorable
  status                       []           null
    statusCode                 int8
    statusDetail               string       class text
  activeTasks                  []           null  default null
    subtopologyId              string       class name
    partitions                 []int32      @partition
  standbyTasks                 []           null  default null
    subtopologyId              string       class name
    partitions                 []int32      @partition
  warmupTasks                  []           null  default null
    subtopologyId              string       class name
    partitions                 []int32      @partition
  topologyDescriptionRequired  bool     1+
  endpointInformationEpoch     int32
  partitionsByUserEndpoint     []           null  default null
    userEndpoint               struct
      host                     string       class name
      port                     uint16
    activePartitions           []
      topic                    string       entity topicName  class name  @topic
      partitions               []int32      @partition
    standbyPartitions          []
      topic                    string       entity topicName  class name  @topic
      partitions               []int32      @partition
info epoch {memberEpoch} | member {memberId} | {status.statusCode}
info assigned {activeTasks or nothing: {subtopologyId} {partitions}}
info standby {standbyTasks: {subtopologyId} {partitions}}
