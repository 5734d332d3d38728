# SPDX-License-Identifier: MIT
# A wrong content size alone does not stop Java, but a missing end mark does.
hit:
  steps:
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: orders, partitionData: [{index: 0, records: {hex: "00000000000000000000004cffffffff0209d0ff8a0003000000000000019b76daa8000000019b76daa800ffffffffffffffffffffffffffff0000000104224d186840630000000000000038080000800e00000001027800"}}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 0}]}]}}
miss:
  steps:
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: orders, partitionData: [{index: 0, records: {hex: "000000000000000000000050ffffffff028142ff870003000000000000019b76daa8000000019b76daa800ffffffffffffffffffffffffffff0000000104224d186840630000000000000038080000800e0000000102780000000000"}}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 0}]}]}}
also: [KP-LZ4-SIZE]
