# Zeros after a member are no second member.
hit:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: Produce, version: 7, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: {hex: 00000000000000000000006fffffffff0275df27300001000000010000019b76daa8000000019b76daa800ffffffffffffffffffffffffffff000000021f8b0800000000000203030000000000000000001f8b08000000000002031361606060c936602933601061606062c93664293364000060b77cb116000000}}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 0}]}]}}
miss:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: Produce, version: 7, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: {hex: 000000000000000000000073ffffffff0277544f150001000000010000019b76daa8000000019b76daa800ffffffffffffffffffffffffffff000000021f8b08000000000002031361606060c936602933601061606062c93664293364000060b77cb116000000000000000000000000000000000000000000000000000000}}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 0}]}]}}
message: >-
  Batch at orders-0 offset 0 has 2 concatenated gzip members. The broker stored it. Java's consumer reads it, and
  librdkafka's misses records.
