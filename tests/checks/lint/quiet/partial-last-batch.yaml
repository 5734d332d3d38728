# A Fetch answer ends where its size limit ends: in the middle of a batch.
miss:
  clientId: billing
  steps:
    - request: Fetch
      version: 11
      body: {replicaId: -1, maxWaitMs: 500, minBytes: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 5, partitionMaxBytes: 200}, {partition: 1, fetchOffset: 0, partitionMaxBytes: 200}]}]}
      answer:
        responses:
          - topic: orders
            partitions:
              - partitionIndex: 0
                highWatermark: 20
                records: {batches: [{baseOffset: 5, records: [{key: k0, value: v0}, {key: k1, value: v1}]}, {baseOffset: 7, records: [{key: k2, value: v2}]}], truncate: 30}
              - partitionIndex: 1
                highWatermark: 2
                records: [{baseOffset: 0, records: [{key: k0, value: v0}]}]
