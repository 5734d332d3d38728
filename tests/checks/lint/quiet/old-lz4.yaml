# In message sets of magic 0, LZ4 frames have the header checksum of old Kafka clients; in those of magic 1 the right one.
miss:
  clientId: billing
  steps:
    - request: Fetch
      version: 4
      body: {replicaId: -1, maxWaitMs: 500, minBytes: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 20000}, {partition: 1, fetchOffset: 0, partitionMaxBytes: 20000}]}]}
      answer:
        responses:
          - topic: orders
            partitions:
              - {partitionIndex: 0, highWatermark: 2, records: [{magic: 0, codec: lz4, baseOffset: 0, records: [{key: k0, value: v0}, {key: k1, value: v1}]}]}
              - {partitionIndex: 1, highWatermark: 2, records: [{magic: 1, codec: lz4, baseOffset: 0, records: [{key: k0, value: v0}, {key: k1, value: v1}]}]}
