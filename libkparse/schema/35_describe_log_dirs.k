# SPDX-License-Identifier: MIT

api 35 DescribeLogDirs  0-5  flexible 2+  removed 0  listeners broker

request
  topics        []       null
    topic       string   entity topicName  key  class name  @topic
    partitions  []int32  @partition
info {topics null all topics} | {topics}

response
  throttleTimeMs        int32       @throttle
  errorCode             int16   3+  ignorable  @error
  results               []
    errorCode           int16       @error
    logDir              string      class name
    topics              []
      name              string      entity topicName  class name  @topic
      partitions        []
        partitionIndex  int32       @partition
        partitionSize   int64
        offsetLag       int64
        isFutureKey     bool
    totalBytes          int64   4+  default -1  ignorable
    usableBytes         int64   4+  default -1  ignorable
    isCordoned          bool    5+  ignorable
info {results.logDir} | {results.topics}
