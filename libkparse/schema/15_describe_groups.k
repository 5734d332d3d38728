# SPDX-License-Identifier: MIT

api 15 DescribeGroups  0-6  flexible 5+  listeners broker

request
  groups                       []string      entity groupId  class name  @group
  includeAuthorizedOperations  bool      3+
info none

response
  throttleTimeMs          int32   1+  ignorable  @throttle
  groups                  []
    errorCode             int16       @error
    errorMessage          string  6+  null  default null  class text
    groupId               string      entity groupId  class name  @group
    groupState            string      class word
    protocolType          string      class word  @protocolType
    protocolData          string      class word  @protocolName
    members               []
      memberId            string      class name  @member
      groupInstanceId     string  4+  null  default null  ignorable  class name
      clientId            string      class name
      clientHost          string      class name
      memberMetadata      bytes       class data  @metadata
      memberAssignment    bytes       class data  @assignment
    authorizedOperations  int32   3+  default -2147483648
info {groups.groupState} | {groups.members count member}
