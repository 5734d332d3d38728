# SPDX-License-Identifier: MIT
# KIP-98: message format 2, which has the headers, needs Fetch v4.
hit:
  steps:
    - request: Fetch
      version: 3
      body:
        replicaId: -1
        maxWaitMs: 500
        minBytes: 1
        topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1048576}]}]
      answer:
        responses:
          - topic: orders
            partitions: [{partitionIndex: 0, highWatermark: 1, records: [{magic: 1, records: [{value: v}]}]}]
miss:
  steps:
    - request: Fetch
      version: 4
      body:
        replicaId: -1
        maxWaitMs: 500
        minBytes: 1
        topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1048576}]}]
      answer:
        responses:
          - topic: orders
            partitions: [{partitionIndex: 0, highWatermark: 1, records: [{magic: 2, records: [{value: v}]}]}]
message: >-
  10.0.0.1:50000 ("craft") sends Fetch v3 (1 time): Kafka 4 supports only v4 and later, and this version cannot carry
  record headers.
