# Batches are whole: an answer may start before the offset that was asked for.
miss:
  clientId: billing
  steps:
    - request: Fetch
      version: 11
      body: {replicaId: -1, maxWaitMs: 500, minBytes: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 102, partitionMaxBytes: 20000}]}]}
      answer:
        responses:
          - topic: orders
            partitions:
              - partitionIndex: 0
                highWatermark: 104
                records: [{baseOffset: 100, records: [{key: k0, value: v0}, {key: k1, value: v1}, {key: k2, value: v2}, {key: k3, value: v3}]}]
