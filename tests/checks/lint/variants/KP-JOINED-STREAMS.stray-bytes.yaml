# Kafka 4.4.0 stores such a batch, and librdkafka 2.16 fails on it.
hit:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: Produce, version: 7, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: {hex: 000000000000000000000054ffffffff02a18b56490002000000000000019b76daa8000000019b76daa800ffffffffffffffffffffffffffff0000000182534e415050590000000001000000010000000d0b2814000000046b30047630000000}}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 0}]}]}}
miss:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: Produce, version: 7, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: {hex: 000000000000000000000052ffffffff02b097a4b90002000000000000019b76daa8000000019b76daa800ffffffffffffffffffffffffffff0000000182534e415050590000000001000000010000000d0b2814000000046b3004763000}}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 0}]}]}}
message: >-
  Batch at orders-0 offset 0 has 2 bytes after its last xerial block. The broker stored it. Java's consumer reads it,
  and librdkafka's stops at it.
