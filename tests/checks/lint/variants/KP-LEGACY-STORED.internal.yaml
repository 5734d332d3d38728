# SPDX-License-Identifier: MIT
# Kafka writes no headers to its own topics.
miss:
  steps:
    - request: Fetch
      version: 11
      body:
        replicaId: -1
        maxWaitMs: 500
        minBytes: 1
        topics: [{topic: __consumer_offsets, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1048576}]}]
      answer:
        responses:
          - topic: __consumer_offsets
            partitions: [{partitionIndex: 0, highWatermark: 1, records: [{magic: 1, records: [{value: v}]}]}]
