# SPDX-License-Identifier: MIT

api 20 DeleteTopics  0-6  flexible 4+  removed 0  listeners broker,controller

request
  topics      []        6+
    name      string         null  default null  entity topicName  class name  @topic
    topicId   uuid           @topicId
  topicNames  []string  0-5  entity topicName  ignorable  class name  @topic
  timeoutMs   int32
info {topics} | {topicNames}

response
  throttleTimeMs  int32   1+  ignorable  @throttle
  responses       []
    name          string      null 6+  entity topicName  key  class name  @topic
    topicId       uuid    6+  ignorable  @topicId
    errorCode     int16       @error
    errorMessage  string  5+  null  default null  ignorable  class text
info {responses}
