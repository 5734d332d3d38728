# An incremental Fetch response lists only partitions with news.
hit:
  client: "10.0.0.1:50000"
  server: "10.0.0.2:9092"
  clientId: t1
  handshake: false
  close: open
  steps:
    - {request: Produce, version: 9, body: {acks: 1, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: a}]}]}, {index: 1, records: [{records: [{value: a}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 7}, {index: 1, baseOffset: 7}]}]}}
    - {request: Produce, version: 9, body: {acks: 1, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: a}]}]}, {index: 1, records: [{records: [{value: a}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 8}, {index: 1, baseOffset: 8}]}]}}
    - {request: Produce, version: 9, body: {acks: 1, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: a}]}]}, {index: 1, records: [{records: [{value: a}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 9}]}]}}
miss:
  client: "10.0.0.1:50000"
  server: "10.0.0.2:9092"
  clientId: t1
  handshake: false
  close: open
  steps:
    - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 4, memberId: m-1}, answer: {errorCode: 0}}
    - {request: Fetch, version: 11, body: {maxWaitMs: 500, minBytes: 1, sessionId: 7, sessionEpoch: 9, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 5, partitionMaxBytes: 1048576}]}]}, answer: {sessionId: 7, responses: []}}
message: "The Produce v9 response from 10.0.0.2:9092 lacks orders-1 (1 of 2 requested partitions missing)."
count: 1
