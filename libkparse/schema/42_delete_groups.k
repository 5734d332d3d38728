# SPDX-License-Identifier: MIT

api 42 DeleteGroups  0-3  flexible 2+  listeners broker

request
  groupsNames  []string  entity groupId  class name  @group
info none

response
  throttleTimeMs  int32       @throttle
  results         []
    groupId       string      entity groupId  key  class name  @group
    errorCode     int16       @error
    errorMessage  string  3+  null  default null  ignorable  class text
info none
