# SPDX-License-Identifier: MIT

api 13 LeaveGroup  0-5  flexible 4+  listeners broker

request
  groupId            string       entity groupId  class name  @group
  members            []      3+
    memberId         string       class name  @member
    groupInstanceId  string       null  default null  class name
    reason           string  5+   null  default null  ignorable  class text
  memberId           string  0-2  class name  @member
info member {memberId,members.memberId} | instance {members.groupInstanceId} | "{members.reason}"

response
  throttleTimeMs     int32   1+  ignorable  @throttle
  errorCode          int16       @error
  members            []      3+
    memberId         string      class name  @member
    groupInstanceId  string      null  class name
    errorCode        int16       @error
info member {members.memberId}
