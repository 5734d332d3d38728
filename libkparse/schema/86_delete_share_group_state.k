# SPDX-License-Identifier: MIT

api 86 DeleteShareGroupState  0  flexible 0+  listeners broker

request
  groupId        string  class name  @group
  topics         []
    topicId      uuid    @topicId
    partitions   []
      partition  int32   @partition
info {topics}

response
  results           []
    topicId         uuid    @topicId
    partitions      []
      partition     int32   @partition
      errorCode     int16   @error
      errorMessage  string  null  default null  class text
info {results}
