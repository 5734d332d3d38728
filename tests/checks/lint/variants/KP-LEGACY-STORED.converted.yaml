# SPDX-License-Identifier: MIT
# KafkaApis converts records down for Fetch v3 and older only.
hit:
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
            partitions: [{partitionIndex: 0, highWatermark: 1, records: [{magic: 0, records: [{value: v}]}]}]
miss:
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
also: [KP-OLDVER]
