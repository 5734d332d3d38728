# SPDX-License-Identifier: MIT

api 93 StreamsGroupTopologyDescriptionUpdate  0  flexible 0+  listeners broker

request
  groupId              string    entity groupId  class name  @group
  memberId             string    class name  @member
  topologyEpoch        int32
  topologyDescription  struct
    subtopologies      []
      subtopologyId    string    class name
      nodes            []
        name           string    class name
        nodeType       int8
        sourceTopics   []string  entity topicName  class name  @topic
        sinkTopic      string    null  default null  entity topicName  class name  @topic
        stores         []string  class name
        successors     []string  class name
    globalStores       []
      source           struct
        name           string    class name
        nodeType       int8
        sourceTopics   []string  entity topicName  class name  @topic
        sinkTopic      string    null  default null  entity topicName  class name  @topic
        stores         []string  class name
        successors     []string  class name
      processor        struct
        name           string    class name
        nodeType       int8
        sourceTopics   []string  entity topicName  class name  @topic
        sinkTopic      string    null  default null  entity topicName  class name  @topic
        stores         []string  class name
        successors     []string  class name
info member {memberId} | topology epoch {topologyEpoch}

response
  throttleTimeMs  int32   @throttle
  errorCode       int16   @error
  errorMessage    string  null  default null  class text
info none
