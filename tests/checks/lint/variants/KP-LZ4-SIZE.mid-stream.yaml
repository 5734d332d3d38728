hit:
  handshake: false
  steps:
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: orders, partitionData: [{index: 0, records: {hex: "000000000000000000000050ffffffff028142ff870003000000000000019b76daa8000000019b76daa800ffffffffffffffffffffffffffff0000000104224d186840630000000000000038080000800e0000000102780000000000"}}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 0}]}]}}
miss:
  handshake: false
  steps:
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: orders, partitionData: [{index: 0, records: {hex: "000000000000000000000050ffffffff02b57fab6a0003000000000000019b76daa8000000019b76daa800ffffffffffffffffffffffffffff0000000104224d186840080000000000000070080000800e0000000102780000000000"}}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 0}]}]}}
