# SPDX-License-Identifier: MIT

api 14 SyncGroup  0-5  flexible 4+  listeners broker

request
  groupId          string      entity groupId  class name  @group
  generationId     int32       @generation
  memberId         string      class name  @member
  groupInstanceId  string  3+  null  default null  class name
  protocolType     string  5+  null  default null  ignorable  class word  @protocolType
  protocolName     string  5+  null  default null  ignorable  class word  @protocolName
  assignments      []
    memberId       string      class name  @member
    assignment     bytes       class data  @assignment
info generation {generationId} | member {memberId} | assigns {assignments: {memberId}: {assignment or nothing}}

response
  throttleTimeMs  int32   1+  ignorable  @throttle
  errorCode       int16       @error
  protocolType    string  5+  null  default null  ignorable  class word  @protocolType
  protocolName    string  5+  null  default null  ignorable  class word  @protocolName
  assignment      bytes       class data  @assignment
info assigned {assignment or nothing}
