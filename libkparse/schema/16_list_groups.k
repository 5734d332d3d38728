# SPDX-License-Identifier: MIT

api 16 ListGroups  0-5  flexible 3+  listeners broker

request
  statesFilter  []string  4+  class word
  typesFilter   []string  5+  class word
info state {statesFilter} | type {typesFilter}

response
  throttleTimeMs  int32   1+  ignorable  @throttle
  errorCode       int16       @error
  groups          []
    groupId       string      entity groupId  class name  @group
    protocolType  string      class word  @protocolType
    groupState    string  4+  ignorable  class word
    groupType     string  5+  ignorable  class word
info {groups count group}
rows groups.groupState
