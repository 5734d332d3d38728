# A header name in UTF-16 is valid UTF-8.
hit:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: Produce, version: 7, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: {hex: 000000000000000000000043ffffffff021618bc5d0000000000000000019b76daa8000000019b76daa800ffffffffffffffffffffffffffff0000000122000000046b300476300208690064000278}}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 0}]}]}}
miss:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: Produce, version: 7, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: {hex: 000000000000000000000041ffffffff023b3690000000000000000000019b76daa8000000019b76daa800ffffffffffffffffffffffffffff000000011e000000046b30047630020469640278}}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 0}]}]}}
message: 'Produce v7: a record header name contains NUL: 69 00 64 00. librdkafka''s consumers see only the part before the first NUL.'
