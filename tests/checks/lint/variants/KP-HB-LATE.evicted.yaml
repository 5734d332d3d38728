hit:
  connections:
    - steps:
        - {request: JoinGroup, version: 5, body: {groupId: g, sessionTimeoutMs: 10000, memberId: m}, answer: {memberId: m, generationId: 1}}
        - {request: SyncGroup, version: 3, body: {groupId: g, memberId: m, generationId: 1}, answer: {}}
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m}, answer: {errorCode: 0}}
        - {request: OffsetCommit, version: 7, body: {groupId: g, memberId: m, generationIdOrMemberEpoch: 1, topics: [{name: o, partitions: [{}]}]}, answer: {topics: [{name: o, partitions: [{errorCode: 25}]}]}, pause: 30s}
        - {request: OffsetCommit, version: 7, body: {groupId: g, memberId: m, generationIdOrMemberEpoch: 1, topics: [{name: o, partitions: [{}]}]}, answer: {topics: [{name: o, partitions: [{errorCode: 25}]}]}, pause: 30s}
        - {request: OffsetCommit, version: 7, body: {groupId: g, memberId: m, generationIdOrMemberEpoch: 1, topics: [{name: o, partitions: [{}]}]}, answer: {topics: [{name: o, partitions: [{errorCode: 25}]}]}, pause: 30s}
count: 1
also: [KP-RESPONSE-IMPOSSIBLE]
