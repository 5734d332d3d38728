# SPDX-License-Identifier: MIT

api 18 ApiVersions  0-5  flexible 3+  listeners broker,controller

request
  clientSoftwareName     string  3+  ignorable  class word  @softwareName
  clientSoftwareVersion  string  3+  ignorable  class word  @softwareVersion
  clusterId              string  5+  null  default null  ignorable  class name  @clusterId
  nodeId                 int32   5+  default -1  ignorable
info {clientSoftwareName} {clientSoftwareVersion}

response
  errorCode               int16       @error
  apiKeys                 []
    apiKey                int16       key
    minVersion            int16
    maxVersion            int16
  throttleTimeMs          int32   1+  ignorable  @throttle
  supportedFeatures       []      3+  tag 0  ignorable
    name                  string      key  class word
    minVersion            int16
    maxVersion            int16
  finalizedFeaturesEpoch  int64   3+  tag 1  default -1  ignorable
  finalizedFeatures       []      3+  tag 2  ignorable
    name                  string      key  class word
    maxVersionLevel       int16
    minVersionLevel       int16
  zkMigrationReady        bool    3+  tag 3  ignorable
info {apiKeys count API}
