# SPDX-License-Identifier: MIT
# A topic with compression.type=uncompressed measures the batch after decompressing it. By the format, that is a header
# of 61 bytes and a record of 1,009.
hit:
  steps:
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: orders, partitionData: [{records: [{codec: snappy, records: [{value: {text: x, times: 1000}}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{errorCode: 10}]}]}}
message: "10.0.0.1:50000 (\"craft\"): batch of 143 bytes (1070 uncompressed, 1 record, the largest 1000 bytes) for orders is too large: MESSAGE_TOO_LARGE (10), and a single record cannot be split."
