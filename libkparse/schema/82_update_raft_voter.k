# SPDX-License-Identifier: MIT

api 82 UpdateRaftVoter  0  flexible 0+  listeners controller

request
  clusterId              string  null  class name  @clusterId
  currentLeaderEpoch     int32
  voterId                int32
  voterDirectoryId       uuid
  listeners              []
    name                 string  key  class name
    host                 string  class name
    port                 uint16
  kRaftVersionFeature    struct
    minSupportedVersion  int16
    maxSupportedVersion  int16

response
  throttleTimeMs  int32   @throttle
  errorCode       int16   @error
  currentLeader   struct  tag 0
    leaderId      int32   default -1  entity brokerId
    leaderEpoch   int32   default -1
    host          string  class name
    port          int32
