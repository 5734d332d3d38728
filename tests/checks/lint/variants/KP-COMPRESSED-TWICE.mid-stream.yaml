hit:
  client: "10.0.0.1:50000"
  server: "10.0.0.2:9092"
  clientId: t1
  handshake: false
  close: open
  steps:
    - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 4, memberId: m-1}, answer: {errorCode: 0}}
    - {request: Fetch, version: 4, body: {maxWaitMs: 500, minBytes: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 5000, records: {hex: "00000000000000000000005937e7bb090001ffffffff0000004b1f8b080000000000020363608003f3e3f74f153030fe0702204f53be9b032cccc49c9cd0c0fcf0dbd3d0d91212ff9819271c9f3571d6e4c9fc0cb3563c3e210f540000ca4583cf43000000"}}]}]}}
miss:
  client: "10.0.0.1:50000"
  server: "10.0.0.2:9092"
  clientId: t1
  handshake: false
  close: open
  steps:
    - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 4, memberId: m-1}, answer: {errorCode: 0}}
    - {request: Fetch, version: 4, body: {maxWaitMs: 500, minBytes: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 5000, records: {hex: "000000000000000000000037c7dfca700001ffffffff000000291f8b080000000000020363608003e1f6e5559b1818fe030190c79a919a93930f009aa8e3c81f000000"}}]}]}}
message: "Records fetched from orders-0 are compressed twice: gzip inside gzip (magic 0)."
