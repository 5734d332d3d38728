# SPDX-License-Identifier: MIT
# A model-written reconstruction of https://github.com/redpanda-data/redpanda/issues/4900
seed: 2
connections:
  - clientId: writer
    client: 10.0.0.1:50000
    begin: 1s
    steps:
      - &versions {request: ApiVersions, version: 2, body: {}, answer: {apiKeys: [{apiKey: 0, maxVersion: 7}, {apiKey: 1, maxVersion: 11}, {apiKey: 2, maxVersion: 5}, {apiKey: 3, maxVersion: 8}, {apiKey: 8, maxVersion: 7}, {apiKey: 9, maxVersion: 5}, {apiKey: 10, maxVersion: 2}, {apiKey: 11, maxVersion: 3}, {apiKey: 13, maxVersion: 1}, {apiKey: 14, maxVersion: 3}, {apiKey: 15, maxVersion: 2}, {apiKey: 16, maxVersion: 2}, {apiKey: 18, maxVersion: 2}, {apiKey: 42, maxVersion: 1}]}}
      - {request: Metadata, version: 8, body: {topics: [{name: orders}], allowAutoTopicCreation: false}, answer: {brokers: [{nodeId: 1, host: 10.0.0.9, port: 9092}], clusterId: trial, controllerId: 1, topics: [{name: orders, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}]}}
      - {request: Produce, version: 7, body: {transactionalId: null, acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{records: [{baseOffset: 0, partitionLeaderEpoch: -1, records: [{timestamp: 1767225600990, key: k0, value: v0}, {timestamp: 1767225600992, key: k1, value: v1}, {timestamp: 1767225600994, key: k2, value: v2}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{baseOffset: 0, logStartOffset: 0}]}]}}
  - clientId: reader
    client: 10.0.0.2:50001
    begin: 2s
    steps:
      - *versions
      - {request: Metadata, version: 8, body: {topics: [{name: orders}], allowAutoTopicCreation: false}, answer: {brokers: [{nodeId: 1, host: 10.0.0.9, port: 9092}], clusterId: trial, controllerId: 1, topics: [{name: orders, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}]}}
      - {request: FindCoordinator, version: 2, body: {key: billing, keyType: 0}, answer: {errorMessage: null, nodeId: 1, host: 10.0.0.9, port: 9092}}
      - {request: JoinGroup, version: 3, body: {groupId: billing, sessionTimeoutMs: 45000, rebalanceTimeoutMs: 300000, protocolType: consumer, protocols: [{name: range, metadata: {message: ConsumerProtocolSubscription, version: 0, body: {topics: [orders]}}}]}, answer: {generationId: 1, protocolName: range, leader: m-1, memberId: m-1, members: [{memberId: m-1, metadata: {message: ConsumerProtocolSubscription, version: 0, body: {topics: [orders]}}}]}}
      - {request: SyncGroup, version: 3, body: {groupId: billing, generationId: 1, memberId: m-1, assignments: [{memberId: m-1, assignment: {message: ConsumerProtocolAssignment, version: 0, body: {assignedPartitions: [{topic: orders, partitions: [0]}]}}}]}, answer: {assignment: {message: ConsumerProtocolAssignment, version: 0, body: {assignedPartitions: [{topic: orders, partitions: [0]}]}}}}
      - {request: OffsetFetch, version: 5, body: {groupId: billing, topics: [{name: orders, partitionIndexes: [0]}]}, answer: {topics: [{name: orders, partitions: [{committedOffset: -1, committedLeaderEpoch: -1}]}]}}
      - {request: ListOffsets, version: 5, body: {replicaId: -1, topics: [{name: orders, partitions: [{currentLeaderEpoch: 0, timestamp: -2}]}]}, answer: {topics: [{name: orders, partitions: [{timestamp: -1, offset: 0, leaderEpoch: 0}]}]}}
      - {request: Fetch, version: 11, body: {maxWaitMs: 500, minBytes: 1, isolationLevel: 0, topics: [{topic: orders, partitions: [{currentLeaderEpoch: 0, fetchOffset: 0, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null, records: [{baseOffset: 0, partitionLeaderEpoch: 0, records: [{offset: 0, timestamp: 1767225600990, key: k0, value: v0}, {offset: 1, timestamp: 1767225600992, key: k1, value: v1}, {offset: 2, timestamp: 1767225600994, key: k2, value: v2}]}]}]}]}}
      - {request: OffsetCommit, version: 7, body: {groupId: billing, generationIdOrMemberEpoch: 1, memberId: m-1, topics: [{name: orders, partitions: [{committedOffset: 3, committedLeaderEpoch: 0}]}]}, answer: {topics: [{name: orders, partitions: [{errorCode: 0}]}]}}
      - {request: LeaveGroup, version: 1, body: {groupId: billing, memberId: m-1}, answer: {}}
  - clientId: admin
    client: 10.0.0.4:50002
    begin: 5s
    steps:
      - *versions
      - {request: Metadata, version: 8, body: {topics: [{name: orders}], allowAutoTopicCreation: false}, answer: {brokers: [{nodeId: 1, host: 10.0.0.9, port: 9092}], clusterId: trial, controllerId: 1, topics: [{name: orders, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}]}}
      - {request: FindCoordinator, version: 2, body: {key: billing, keyType: 0}, answer: {errorMessage: null, nodeId: 1, host: 10.0.0.9, port: 9092}}
      - {request: ListGroups, version: 2, body: {}, answer: {groups: [{groupId: billing, protocolType: consumer}]}}
      - {request: DeleteGroups, version: 1, body: {groupsNames: [billing]}, answer: {results: [{groupId: billing}]}}
      - {request: ListGroups, version: 2, body: {}, answer: {groups: []}}
  - clientId: admin
    client: 10.0.0.4:50003
    begin: 30s
    steps:
      - *versions
      - {request: Metadata, version: 8, body: {topics: [{name: orders}], allowAutoTopicCreation: false}, answer: {brokers: [{nodeId: 1, host: 10.0.0.9, port: 9092}], clusterId: trial, controllerId: 1, topics: [{name: orders, partitions: [{leaderId: 1, leaderEpoch: 2, replicaNodes: [1], isrNodes: [1]}]}]}}
      - {request: FindCoordinator, version: 2, body: {key: billing, keyType: 0}, answer: {errorMessage: null, nodeId: 1, host: 10.0.0.9, port: 9092}}
      - {request: ListGroups, version: 2, body: {}, answer: {groups: [{groupId: billing, protocolType: consumer}]}}
      - {request: DescribeGroups, version: 2, body: {groups: [billing]}, answer: {groups: [{groupId: billing, groupState: Empty, protocolType: consumer}]}}
      - {request: OffsetFetch, version: 5, body: {groupId: billing, topics: [{name: orders, partitionIndexes: [0]}]}, answer: {topics: [{name: orders, partitions: [{committedOffset: 3, committedLeaderEpoch: 0}]}]}}
