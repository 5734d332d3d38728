# Kafka 4.4.0 stores a null key whose -1 has no zigzag, and librdkafka 2.16 then delivers nothing.
hit:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: Produce, version: 7, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: {hex: 00000000000000000000003effffffff023586d7120000000000000000019b76daa8000000019b76daa800ffffffffffffffffffffffffffff0000000118000000ffffffff0f04763000}}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 0}]}]}}
miss:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: Produce, version: 7, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: {hex: 00000000000000000000003affffffff023e290e3f0000000000000000019b76daa8000000019b76daa800ffffffffffffffffffffffffffff00000001100000000104763000}}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 0}]}]}}
message: >-
  The varint for a record's key length is below -1: ff ff ff ff 0f. Write null as 01 (-1). The broker stored it.
  Java's consumer reads it, and librdkafka's stops at it.
