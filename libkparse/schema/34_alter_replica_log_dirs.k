# SPDX-License-Identifier: MIT

api 34 AlterReplicaLogDirs  0-2  flexible 2+  removed 0  listeners broker

request
  dirs            []
    path          string   key  class name
    topics        []
      name        string   entity topicName  key  class name  @topic
      partitions  []int32  @partition
info {dirs: {topics} to {path}}

response
  throttleTimeMs      int32   @throttle
  results             []
    topicName         string  entity topicName  class name  @topic
    partitions        []
      partitionIndex  int32   @partition
      errorCode       int16   @error
info {results}
