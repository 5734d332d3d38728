# SPDX-License-Identifier: MIT

area storage

metadata 0 RemoteLogSegmentMetadataRecord  0  flexible 0+
  remoteLogSegmentId     struct
    topicIdPartition     struct
      name               string  class name  @topic
      id                 uuid    @topicId
      partition          int32   @partition
    id                   uuid
  startOffset            int64
  endOffset              int64
  brokerId               int32
  maxTimestampMs         int64
  eventTimestampMs       int64
  segmentLeaderEpochs    []
    leaderEpoch          int32
    offset               int64
  segmentSizeInBytes     int32
  customMetadata         bytes   null  default null  class data
  remoteLogSegmentState  int8
  txnIndexEmpty          bool    tag 0

alternative 0 flexible in 3.0.0 .. 3.5.2
  remoteLogSegmentId     struct
    topicIdPartition     struct
      name               string  class name  @topic
      id                 uuid    @topicId
      partition          int32   @partition
    id                   uuid
  startOffset            int64
  endOffset              int64
  brokerId               int32
  maxTimestampMs         int64
  eventTimestampMs       int64
  segmentLeaderEpochs    []
    leaderEpoch          int32
    offset               int64
  segmentSizeInBytes     int32
  remoteLogSegmentState  int8

metadata 1 RemoteLogSegmentMetadataUpdateRecord  0  flexible 0+
  remoteLogSegmentId     struct
    topicIdPartition     struct
      name               string  class name  @topic
      id                 uuid    @topicId
      partition          int32   @partition
    id                   uuid
  brokerId               int32
  eventTimestampMs       int64
  customMetadata         bytes   null  default null  class data
  remoteLogSegmentState  int8

alternative 0 flexible in 3.0.0 .. 3.5.2
  remoteLogSegmentId     struct
    topicIdPartition     struct
      name               string  class name  @topic
      id                 uuid    @topicId
      partition          int32   @partition
    id                   uuid
  brokerId               int32
  eventTimestampMs       int64
  remoteLogSegmentState  int8

metadata 2 RemotePartitionDeleteMetadataRecord  0  flexible 0+
  topicIdPartition            struct
    name                      string  class name  @topic
    id                        uuid    @topicId
    partition                 int32   @partition
  brokerId                    int32
  eventTimestampMs            int64
  remotePartitionDeleteState  int8

metadata 3 RemoteLogSegmentMetadataSnapshotRecord  0  flexible 0+
  segmentId              uuid
  startOffset            int64
  endOffset              int64
  brokerId               int32
  maxTimestampMs         int64
  eventTimestampMs       int64
  segmentLeaderEpochs    []
    leaderEpoch          int32
    offset               int64
  segmentSizeInBytes     int32
  customMetadata         bytes  null  default null  class data
  remoteLogSegmentState  int8
  txnIndexEmpty          bool   tag 0

alternative 0 flexible in 3.1.0 .. 3.5.2
  segmentId              uuid
  startOffset            int64
  endOffset              int64
  brokerId               int32
  maxTimestampMs         int64
  eventTimestampMs       int64
  segmentLeaderEpochs    []
    leaderEpoch          int32
    offset               int64
  segmentSizeInBytes     int32
  remoteLogSegmentState  int8
