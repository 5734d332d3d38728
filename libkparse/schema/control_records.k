# SPDX-License-Identifier: MIT

data ControlRecordTypeSchema  0
  type  int16

data EndTxnMarker  0
  coordinatorEpoch  int32

data KRaftVersionRecord  0  flexible 0+
  version       int16
  kRaftVersion  int16

data LeaderChangeMessage  0-1  flexible 0+
  version             int16
  leaderId            int32      entity brokerId
  voters              []
    voterId           int32
    voterDirectoryId  uuid   1+
  grantingVoters      []
    voterId           int32
    voterDirectoryId  uuid   1+

alternative 0 flexible in 2.7.0 .. 2.7.2
  leaderId   int32
  voters     []
    voterId  int32

alternative 0 flexible in 2.8.0 .. 2.8.2
  leaderId        int32
  voters          []
    voterId       int32
  grantingVoters  []
    voterId       int32

data SnapshotFooterRecord  0  flexible 0+
  version  int16

data SnapshotHeaderRecord  0  flexible 0+
  version                    int16
  lastContainedLogTimestamp  int64

data VotersRecord  0  flexible 0+
  version                  int16
  voters                   []
    voterId                int32   entity brokerId
    voterDirectoryId       uuid
    endpoints              []
      name                 string  key  class name
      host                 string  class name
      port                 uint16
    kRaftVersionFeature    struct
      minSupportedVersion  int16
      maxSupportedVersion  int16
