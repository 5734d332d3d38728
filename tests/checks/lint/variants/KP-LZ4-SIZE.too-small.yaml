# SPDX-License-Identifier: MIT
# The declared size is less than the content.
hit:
  steps:
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: orders, partitionData: [{index: 0, records: {hex: "000000000000000000000050ffffffff02df954ffe0003000000000000019b76daa8000000019b76daa800ffffffffffffffffffffffffffff0000000104224d186840030000000000000087080000800e0000000102780000000000"}}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 0}]}]}}
