# SPDX-License-Identifier: MIT

api 10 FindCoordinator  0-6  flexible 3+  listeners broker

request
  key              string    0-3  class name
  keyType          int8      1+
  coordinatorKeys  []string  4+   class name
info {keyType} {key,coordinatorKeys}

response
  throttleTimeMs  int32   1+   ignorable  @throttle
  coordinators    []      4+
    key           string       class name
    nodeId        int32        entity brokerId  @brokerId
    host          string       class name  @host
    port          int32        @port
    errorCode     int16        @error
    errorMessage  string       null  ignorable  class text
  errorCode       int16   0-3  @error
  errorMessage    string  1-3  null  ignorable  class text
  nodeId          int32   0-3  entity brokerId  @brokerId
  host            string  0-3  class name  @host
  port            int32   0-3  @port
info broker {nodeId} at {host}:{port} | {coordinators: broker {nodeId} at {host}:{port}}
