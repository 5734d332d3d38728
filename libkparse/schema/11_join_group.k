# SPDX-License-Identifier: MIT

api 11 JoinGroup  0-9  flexible 6+  listeners broker

request
  groupId             string      entity groupId  class name  @group
  sessionTimeoutMs    int32
  rebalanceTimeoutMs  int32   1+  default -1  ignorable
  memberId            string      class name  @member
  groupInstanceId     string  5+  null  default null  class name
  protocolType        string      class word  @protocolType
  protocols           []
    name              string      key  class word  @protocolName
    metadata          bytes       class data  @metadata
  reason              string  8+  null  default null  ignorable  class text
info member {memberId} | instance {groupInstanceId} | subscribes to {protocols.metadata} | protocol {protocols.name}
info "{reason}"

response
  throttleTimeMs     int32   2+  ignorable  @throttle
  errorCode          int16       @error
  generationId       int32       default -1  @generation
  protocolType       string  7+  null  default null  ignorable  class word  @protocolType
  protocolName       string      null 7+  class word  @protocolName
  leader             string      class name  @member
  skipAssignment     bool    9+
  memberId           string      class name  @member
  members            []
    memberId         string      class name  @member
    groupInstanceId  string  5+  null  default null  ignorable  class name
    metadata         bytes       class data  @metadata
info generation {generationId} | member {memberId} | leader {leader} | protocol {protocolName}
info {members count member}
