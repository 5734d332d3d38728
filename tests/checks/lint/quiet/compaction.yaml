# What the log cleaner leaves: gaps between offsets, batches without records that are kept for the producer's sake.
miss:
  clientId: billing
  steps:
    - request: Fetch
      version: 11
      body: {replicaId: -1, maxWaitMs: 500, minBytes: 1, topics: [{topic: states, partitions: [{partition: 0, fetchOffset: 8000, partitionMaxBytes: 20000}]}]}
      answer:
        responses:
          - topic: states
            partitions:
              - partitionIndex: 0
                highWatermark: 9000
                records:
                  - {baseOffset: 8738, producerId: 7, producerEpoch: 0, baseSequence: 0, lastOffsetDelta: 9, records: []}
                  - {baseOffset: 8800, lastOffsetDelta: 40, records: [{key: k0, value: v0, offset: 8803}, {key: k1, value: v1, offset: 8839}]}
                  - {baseOffset: 8900, records: [{key: k2, value: null}]}
