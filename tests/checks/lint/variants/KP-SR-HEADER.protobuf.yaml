# SPDX-License-Identifier: MIT
# Message indexes follow the id: 00 for [0], or a count and the indexes as zigzag varints.
hit:
  steps:
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: x, headers: [[__value_schema_id, {hex: "0100112233445566778899aabbccddeeff00"}], [__key_schema_id, {hex: "0000000011040200"}]]}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 0}]}]}}
miss:
  steps:
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: x, headers: [[__value_schema_id, {hex: "0100112233445566778899aabbccddeeff0402"}], [__key_schema_id, {hex: "00000000110000"}]]}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 0}]}]}}
message: "orders: schema ids in headers (00112233-4455-6677-8899-aabbccddeeff, 17)."
