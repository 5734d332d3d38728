# SPDX-License-Identifier: MIT

data AbortedTxn  0
  producerId        int64  @producerId
  firstOffset       int64
  lastOffset        int64
  lastStableOffset  int64

area storage

data ProducerSnapshot  1
  crc                      uint32
  producerEntries          []
    producerId             int64   @producerId
    epoch                  int16
    lastSequence           int32
    lastOffset             int64
    offsetDelta            int32
    timestamp              int64
    coordinatorEpoch       int32
    currentTxnFirstOffset  int64

area raft

data QuorumStateData  0-1  flexible 0+
  clusterId         string  0   class name  @clusterId
  leaderId          int32       default -1
  leaderEpoch       int32       default -1
  votedId           int32       default -1
  votedDirectoryId  uuid    1+
  appliedOffset     int64   0
  currentVoters     []      0   null
    voterId         int32
