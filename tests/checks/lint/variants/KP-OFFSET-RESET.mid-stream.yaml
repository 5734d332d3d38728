# The consumer reconnects. The miss is a follower that truncates its log.
hit:
  server: "10.0.0.2:9092"
  clientId: t1
  connections:
    - client: "10.0.0.1:50000"
      handshake: false
      close: fin
      begin: "1s"
      steps:
        - {request: Fetch, version: 11, body: {maxWaitMs: 500, minBytes: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 900, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: -1, errorCode: 1}]}]}}
    - client: "10.0.0.1:50001"
      begin: "2s"
      steps:
        - {request: Fetch, version: 11, body: {maxWaitMs: 500, minBytes: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 5000, records: []}]}]}}
miss:
  client: "10.0.0.1:50000"
  server: "10.0.0.2:9092"
  clientId: t1
  handshake: false
  close: open
  steps:
    - {request: Fetch, version: 11, body: {maxWaitMs: 500, minBytes: 1, replicaId: 2, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 900, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: -1, errorCode: 1}]}]}}
    - {request: Fetch, version: 11, body: {maxWaitMs: 500, minBytes: 1, replicaId: 2, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 5000, records: []}]}]}}
message: "10.0.0.1:50001 (\"t1\") got OFFSET_OUT_OF_RANGE (1) for orders-0 at offset 900 and continued at 0, going back 900 offsets."
also: [KP-ERR-DEGRADED]
