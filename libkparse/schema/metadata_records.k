# SPDX-License-Identifier: MIT

area metadata

metadata 0 RegisterBrokerRecord  0-4  flexible 0+
  brokerId               int32       entity brokerId
  isMigratingZkBroker    bool    2+
  incarnationId          uuid
  brokerEpoch            int64
  endPoints              []
    name                 string      key  class name
    host                 string      class name
    port                 uint16
    securityProtocol     int16
  features               []
    name                 string      key  class word
    minSupportedVersion  int16
    maxSupportedVersion  int16
  rack                   string      null  class name
  fenced                 bool        default true
  inControlledShutdown   bool    1+
  logDirs                []uuid  3+  tag 0
  cordonedLogDirs        []uuid  4+  null  tag 1  default null

alternative 0 plain in 2.8.0 .. 2.8.2
  brokerId               int32
  incarnationId          uuid
  brokerEpoch            int64
  endPoints              []
    name                 string  class name
    host                 string  class name
    port                 uint16
    securityProtocol     int16
  features               []
    name                 string  class word
    minSupportedVersion  int16
    maxSupportedVersion  int16
  rack                   string  null  class name

metadata 1 UnregisterBrokerRecord  0  flexible 0+
  brokerId     int32  entity brokerId
  brokerEpoch  int64

alternative 0 plain in 2.8.0 .. 2.8.2
  brokerId     int32
  brokerEpoch  int64

metadata 2 TopicRecord  0  flexible 0+
  name     string  entity topicName  class name  @topic
  topicId  uuid    @topicId

alternative 0 plain in 2.8.0 .. 2.8.2
  name     string  class name  @topic
  topicId  uuid    @topicId

metadata 3 PartitionRecord  0-2  flexible 0+
  partitionId             int32        default -1  @partition
  topicId                 uuid         @topicId
  replicas                []int32      entity brokerId
  isr                     []int32
  removingReplicas        []int32      entity brokerId
  addingReplicas          []int32      entity brokerId
  leader                  int32        default -1  entity brokerId
  leaderRecoveryState     int8         tag 0
  leaderEpoch             int32        default -1
  partitionEpoch          int32        default -1
  directories             []uuid   1+
  eligibleLeaderReplicas  []int32  2+  null  tag 1  default null  entity brokerId
  lastKnownElr            []int32  2+  null  tag 2  default null  entity brokerId

alternative 0 plain in 2.8.0 .. 2.8.2
  partitionId       int32    @partition
  topicId           uuid     @topicId
  replicas          []int32
  isr               []int32
  removingReplicas  []int32  null
  addingReplicas    []int32  null
  leader            int32
  leaderEpoch       int32
  partitionEpoch    int32

metadata 4 ConfigRecord  0  flexible 0+
  resourceType  int8
  resourceName  string  class name
  name          string  class word  @configName
  value         string  null  class data  @configValue

alternative 0 plain in 2.8.0 .. 2.8.2
  resourceType  int8
  resourceName  string  class name
  name          string  class word  @configName
  value         string  class data  @configValue

metadata 5 PartitionChangeRecord  0-2  flexible 0+
  partitionId             int32        default -1  @partition
  topicId                 uuid         @topicId
  isr                     []int32      null  tag 0  default null  entity brokerId
  leader                  int32        tag 1  default -2  entity brokerId
  replicas                []int32      null  tag 2  default null  entity brokerId
  removingReplicas        []int32      null  tag 3  default null  entity brokerId
  addingReplicas          []int32      null  tag 4  default null  entity brokerId
  leaderRecoveryState     int8         tag 5  default -1
  directories             []uuid   1+  null  tag 8  default null
  eligibleLeaderReplicas  []int32  2+  null  tag 6  default null  entity brokerId
  lastKnownElr            []int32  2+  null  tag 7  default null  entity brokerId

metadata 6 AccessControlRecord  0  flexible 0+  removed 0
  resourceType    int8
  resourceName    string  null  class name
  patternType     int8
  principal       string  class name
  host            string  class name
  operation       int8
  permissionType  int8

metadata 7 FenceBrokerRecord  0  flexible 0+
  id     int32  entity brokerId
  epoch  int64

alternative 0 plain in 2.8.0 .. 2.8.2
  id     int32
  epoch  int64

metadata 8 UnfenceBrokerRecord  0  flexible 0+
  id     int32  entity brokerId
  epoch  int64

alternative 0 plain in 2.8.0 .. 2.8.2
  id     int32
  epoch  int64

metadata 9 RemoveTopicRecord  0  flexible 0+
  topicId  uuid  @topicId

alternative 0 plain in 2.8.0 .. 2.8.2
  topicId  uuid  @topicId

metadata 10 DelegationTokenRecord  0  flexible 0+
  owner                string    class name
  requester            string    class name
  renewers             []string  class name
  issueTimestamp       int64
  maxTimestamp         int64
  expirationTimestamp  int64
  tokenId              string    class name

alternative 0 plain in 2.8.0 .. 2.8.2
  owner                string    class name
  renewers             []string  class name
  issueTimestamp       int64
  maxTimestamp         int64
  expirationTimestamp  int64
  tokenId              string    class name

alternative 0 flexible in 3.0.0 .. 3.5.2
  owner                string    class name
  renewers             []string  class name
  issueTimestamp       int64
  maxTimestamp         int64
  expirationTimestamp  int64
  tokenId              string    class name

metadata 11 UserScramCredentialRecord  0  flexible 0+
  name        string  class name
  mechanism   int8
  salt        bytes   secret
  storedKey   bytes   secret
  serverKey   bytes   secret
  iterations  int32

alternative 0 plain in 2.8.0 .. 2.8.2
  name              string  class name
  credentialInfos   []
    mechanism       int8
    salt            bytes   secret
    saltedPassword  bytes   secret
    iterations      int32

alternative 0 flexible in 3.0.0 .. 3.4.1
  name              string  class name
  credentialInfos   []
    mechanism       int8
    salt            bytes   secret
    saltedPassword  bytes   secret
    iterations      int32

metadata 12 FeatureLevelRecord  0  flexible 0+
  name          string  class word
  featureLevel  int16

alternative 0 plain in 2.8.0 .. 2.8.2
  name             string  class word
  minFeatureLevel  int16
  maxFeatureLevel  int16

alternative 0 flexible in 3.0.0 .. 3.2.3
  name             string  class word
  minFeatureLevel  int16
  maxFeatureLevel  int16

metadata 14 ClientQuotaRecord  0  flexible 0+  was QuotaRecord
  entity        []
    entityType  string   class word
    entityName  string   null  class name
  key           string   class word
  value         float64
  remove        bool

alternative 0 plain in 2.8.0 .. 2.8.2
  entity        []
    entityType  string   class word
    entityName  string   null  class name
  key           string   class word
  value         float64
  remove        bool

metadata 15 ProducerIdsRecord  0  flexible 0+
  brokerId        int32  entity brokerId
  brokerEpoch     int64  default -1
  nextProducerId  int64

metadata 16 RemoveFeatureLevelRecord  0  flexible 0+  removed 0
  name  string  class word

metadata 17 BrokerRegistrationChangeRecord  0-3  flexible 0+
  brokerId              int32       entity brokerId
  brokerEpoch           int64
  fenced                int8        tag 0
  inControlledShutdown  int8    1+  tag 1
  logDirs               []uuid  2+  tag 2
  cordonedLogDirs       []uuid  3+  null  tag 3  default null

metadata 18 AccessControlEntryRecord  0  flexible 0+
  id              uuid
  resourceType    int8
  resourceName    string  class name
  patternType     int8
  principal       string  class name
  host            string  class name
  operation       int8
  permissionType  int8

metadata 19 RemoveAccessControlEntryRecord  0  flexible 0+
  id  uuid

metadata 20 NoOpRecord  0  flexible 0+

metadata 21 ZkMigrationStateRecord  0  flexible 0+
  zkMigrationState  int8

metadata 22 RemoveUserScramCredentialRecord  0  flexible 0+
  name       string  class name
  mechanism  int8

metadata 23 BeginTransactionRecord  0  flexible 0+
  name  string  null  tag 0  default null  class text

metadata 24 EndTransactionRecord  0  flexible 0+

metadata 25 AbortTransactionRecord  0  flexible 0+
  reason  string  null  tag 0  default null  class text

metadata 26 RemoveDelegationTokenRecord  0  flexible 0+
  tokenId  string  class name

metadata 27 RegisterControllerRecord  0  flexible 0+
  controllerId           int32
  incarnationId          uuid
  zkMigrationReady       bool
  endPoints              []
    name                 string  key  class name
    host                 string  class name
    port                 uint16
    securityProtocol     int16
  features               []
    name                 string  key  class word
    minSupportedVersion  int16
    maxSupportedVersion  int16

metadata 28 ClearElrRecord  0  flexible 0+
  topicName  string  entity topicName  class name  @topic

metadata 29 UnregisterControllerRecord  0  flexible 0+
  controllerId  int32
