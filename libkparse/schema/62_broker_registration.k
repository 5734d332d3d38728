# SPDX-License-Identifier: MIT

api 62 BrokerRegistration  0-4  flexible 0+  listeners controller

request
  brokerId               int32       entity brokerId
  clusterId              string      class name  @clusterId
  incarnationId          uuid
  listeners              []
    name                 string      key  class name
    host                 string      class name
    port                 uint16
    securityProtocol     int16
  features               []
    name                 string      key  class word
    minSupportedVersion  int16
    maxSupportedVersion  int16
  rack                   string      null  class name
  isMigratingZkBroker    bool    1+
  logDirs                []uuid  2+  ignorable
  previousBrokerEpoch    int64   3+  default -1  ignorable

response
  throttleTimeMs  int32  @throttle
  errorCode       int16  @error
  brokerEpoch     int64  default -1
