# Several blocks are one stream.
hit:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: Produce, version: 7, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: {hex: 000000000000000000000073ffffffff02e94740870002000000010000019b76daa8000000019b76daa800ffffffffffffffffffffffffffff0000000282534e415050590000000001000000010000000d0b2814000000046b300476300082534e415050590000000001000000010000000d0b2814000002046b3104763100}}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 0}]}]}}
miss:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: Produce, version: 7, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: {hex: 000000000000000000000063ffffffff024e2872de0002000000010000019b76daa8000000019b76daa800ffffffffffffffffffffffffffff0000000282534e415050590000000001000000010000000d0b2814000000046b30047630000000000d0b2814000002046b3104763100}}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 0}]}]}}
message: >-
  Batch at orders-0 offset 0 has 2 concatenated xerial snappy streams. The broker stored it. Java's consumer reads it,
  and librdkafka's stops at it.
