# SPDX-License-Identifier: MIT
# A model-written reconstruction of https://github.com/redpanda-data/redpanda/pull/12063
seed: 6
connections:
  - clientId: writer
    client: 10.0.0.1:50000
    begin: 1s
    steps:
      - &versions {request: ApiVersions, version: 2, body: {}, answer: {apiKeys: [{apiKey: 0, maxVersion: 7}, {apiKey: 1, maxVersion: 11}, {apiKey: 3, maxVersion: 8}, {apiKey: 18, maxVersion: 2}, {apiKey: 23, maxVersion: 3}]}}
      - {request: Metadata, version: 8, body: {topics: [{name: orders}], allowAutoTopicCreation: false}, answer: {brokers: [{nodeId: 1, host: 10.0.0.9, port: 9092}], clusterId: trial, controllerId: 1, topics: [{name: orders, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}]}}
      - {request: Produce, version: 7, body: {transactionalId: null, acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{records: [{baseOffset: 0, partitionLeaderEpoch: -1, records: [{timestamp: 1767225600990, key: k0, value: v0}, {timestamp: 1767225600992, key: k1, value: v1}, {timestamp: 1767225600994, key: k2, value: v2}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{baseOffset: 0, logStartOffset: 0}]}]}}
  - clientId: reader
    client: 10.0.0.2:50001
    begin: 2s
    steps:
      - *versions
      - {request: Metadata, version: 8, body: {topics: [{name: orders}], allowAutoTopicCreation: false}, answer: {brokers: [{nodeId: 1, host: 10.0.0.9, port: 9092}], clusterId: trial, controllerId: 1, topics: [{name: orders, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}]}}
      - {request: Fetch, version: 11, body: {maxWaitMs: 500, minBytes: 1, isolationLevel: 0, topics: [{topic: orders, partitions: [{currentLeaderEpoch: 0, fetchOffset: 0, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null, records: [{baseOffset: 0, partitionLeaderEpoch: 0, records: [{offset: 0, timestamp: 1767225600990, key: k0, value: v0}, {offset: 1, timestamp: 1767225600992, key: k1, value: v1}, {offset: 2, timestamp: 1767225600994, key: k2, value: v2}]}]}]}]}}
  - clientId: writer
    client: 10.0.0.1:50002
    begin: 20s
    steps:
      - *versions
      - {request: Metadata, version: 8, body: {topics: [{name: orders}], allowAutoTopicCreation: false}, answer: {brokers: [{nodeId: 1, host: 10.0.0.9, port: 9092}], clusterId: trial, controllerId: 1, topics: [{name: orders, partitions: [{leaderId: 1, leaderEpoch: 2, replicaNodes: [1], isrNodes: [1]}]}]}}
      - {request: Produce, version: 7, body: {transactionalId: null, acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{records: [{baseOffset: 0, partitionLeaderEpoch: -1, records: [{timestamp: 1767225619990, key: k3, value: v3}, {timestamp: 1767225619992, key: k4, value: v4}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]}]}}
  - clientId: reader
    client: 10.0.0.2:50003
    begin: 22s
    steps:
      - *versions
      - {request: Metadata, version: 8, body: {topics: [{name: orders}], allowAutoTopicCreation: false}, answer: {brokers: [{nodeId: 1, host: 10.0.0.9, port: 9092}], clusterId: trial, controllerId: 1, topics: [{name: orders, partitions: [{leaderId: 1, leaderEpoch: 2, replicaNodes: [1], isrNodes: [1]}]}]}}
      - {request: OffsetForLeaderEpoch, version: 3, body: {replicaId: -1, topics: [{topic: orders, partitions: [{currentLeaderEpoch: 2, leaderEpoch: 0}]}]}, answer: {topics: [{topic: orders, partitions: [{leaderEpoch: 2, endOffset: 3}]}]}}
      - {request: Fetch, version: 11, body: {maxWaitMs: 500, minBytes: 1, isolationLevel: 0, topics: [{topic: orders, partitions: [{currentLeaderEpoch: 2, fetchOffset: 3, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null, records: [{baseOffset: 3, partitionLeaderEpoch: 2, records: [{offset: 3, timestamp: 1767225619990, key: k3, value: v3}, {offset: 4, timestamp: 1767225619992, key: k4, value: v4}]}]}]}]}}
