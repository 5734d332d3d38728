# SPDX-License-Identifier: MIT

api 89 StreamsGroupDescribe  0-1  flexible 0+  listeners broker

request
  groupIds                     []string      entity groupId  class name  @group
  includeAuthorizedOperations  bool
  includeTopologyDescription   bool      1+
info none

response
  throttleTimeMs                 int32         @throttle
  groups                         []
    errorCode                    int16         @error
    errorMessage                 string        null  default null  class text
    groupId                      string        entity groupId  class name  @group
    groupState                   string        class word
    groupEpoch                   int32
    assignmentEpoch              int32
    topology                     struct        null  default null
      epoch                      int32
      subtopologies              []            null  default null
        subtopologyId            string        class name
        sourceTopics             []string      entity topicName  class name  @topic
        repartitionSinkTopics    []string      entity topicName  class name  @topic
        stateChangelogTopics     []
          name                   string        entity topicName  class name  @topic
          partitions             int32         @partition
          replicationFactor      int16
          topicConfigs           []
            key                  string        class word
            value                string        class data
        repartitionSourceTopics  []
          name                   string        entity topicName  class name  @topic
          partitions             int32         @partition
          replicationFactor      int16
          topicConfigs           []
            key                  string        class word
            value                string        class data
    members                      []
      memberId                   string        class name  @member
      memberEpoch                int32         @generation
      instanceId                 string        null  default null  class name
      rackId                     string        null  default null  class name
      clientId                   string        class name
      clientHost                 string        class name
      topologyEpoch              int32
      processId                  string        class name
      userEndpoint               struct        null  default null
        host                     string        class name
        port                     uint16
      clientTags                 []
        key                      string        class name
        value                    string        class data
      taskOffsets                []
        subtopologyId            string        class name
        partition                int32         @partition
        offset                   int64
      taskEndOffsets             []
        subtopologyId            string        class name
        partition                int32         @partition
        offset                   int64
      assignment                 struct
        activeTasks              []
          subtopologyId          string        class name
          partitions             []int32       @partition
        standbyTasks             []
          subtopologyId          string        class name
          partitions             []int32       @partition
        warmupTasks              []
          subtopologyId          string        class name
          partitions             []int32       @partition
      targetAssignment           struct
        activeTasks              []
          subtopologyId          string        class name
          partitions             []int32       @partition
        standbyTasks             []
          subtopologyId          string        class name
          partitions             []int32       @partition
        warmupTasks              []
          subtopologyId          string        class name
          partitions             []int32       @partition
      isClassic                  bool
    authorizedOperations         int32         default -2147483648
    topologyDescription          struct    1+  null  default null
      subtopologies              []
        subtopologyId            string        class name
        nodes                    []
          name                   string        class name
          nodeType               int8
          sourceTopics           []string      entity topicName  class name  @topic
          sinkTopic              string        null  default null  entity topicName  class name  @topic
          stores                 []string      class name
          successors             []string      class name
      globalStores               []
        source                   struct
          name                   string        class name
          nodeType               int8
          sourceTopics           []string      entity topicName  class name  @topic
          sinkTopic              string        null  default null  entity topicName  class name  @topic
          stores                 []string      class name
          successors             []string      class name
        processor                struct
          name                   string        class name
          nodeType               int8
          sourceTopics           []string      entity topicName  class name  @topic
          sinkTopic              string        null  default null  entity topicName  class name  @topic
          stores                 []string      class name
          successors             []string      class name
    topologyDescriptionStatus    int8      1+
    assignorName                 string    1+  null  default null  ignorable  class word
info {groups.groupState} | {groups.members count member} | epoch {groups.groupEpoch}
