# SPDX-License-Identifier: MIT

api 60 DescribeCluster  0-2  flexible 0+  listeners broker,controller

request
  includeClusterAuthorizedOperations  bool
  endpointType                        int8  1+  default 1
  includeFencedBrokers                bool  2+
info {endpointType}

response
  throttleTimeMs               int32       @throttle
  errorCode                    int16       @error
  errorMessage                 string      null  default null  class text
  endpointType                 int8    1+  default 1
  clusterId                    string      class name  @clusterId
  controllerId                 int32       default -1  entity brokerId
  brokers                      []
    brokerId                   int32       entity brokerId  key  @brokerId
    host                       string      class name  @host
    port                       int32       @port
    rack                       string      null  default null  class name
    isFenced                   bool    2+
  clusterAuthorizedOperations  int32       default -2147483648
info cluster {clusterId} | controller {controllerId} | {brokers count broker}
rows brokers.host brokers.port
