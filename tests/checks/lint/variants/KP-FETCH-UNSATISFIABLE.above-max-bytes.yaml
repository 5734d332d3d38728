# SPDX-License-Identifier: MIT
# KafkaApis.handleFetchRequest lowers min_bytes to max_bytes.
hit:
  client: 10.0.0.1:50000
  steps:
    - {request: Fetch, version: 11, body: {replicaId: -1, minBytes: 9000, maxBytes: 5000, sessionEpoch: -1, topics: [{topic: orders, partitions: [{partition: 0, partitionMaxBytes: 4096}]}]}, answer: {}}
miss:
  client: 10.0.0.1:50000
  steps:
    - {request: Fetch, version: 11, body: {replicaId: -1, minBytes: 9000, maxBytes: 4096, sessionEpoch: -1, topics: [{topic: orders, partitions: [{partition: 0, partitionMaxBytes: 4096}]}]}, answer: {}}
    - {request: Fetch, version: 11, body: {replicaId: -1, minBytes: 9000, maxBytes: 1000, sessionEpoch: -1, topics: [{topic: orders, partitions: [{partition: 0, partitionMaxBytes: 1048576}]}]}, answer: {}}
message: "Fetch from 10.0.0.1:50000 (\"craft\") waits for at least 5000 bytes but allows only 4096."
also: [KP-RESPONSE-INCOMPLETE]
