# SPDX-License-Identifier: MIT
hit:
  clientId: billing
  steps:
    - {request: Produce, version: 7, body: {acks: 1, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: v}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0}]}]}}
miss:
  clientId: billing
  steps:
    - {request: Produce, version: 7, body: {acks: 1, topicData: [{name: orders, partitionData: [{index: 0, records: [{codec: lz4, records: [{value: {text: 'the same again ', times: 40}}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0}]}]}}
message: >-
  10.0.0.1:50000 ("billing") sends only uncompressed batches to orders: with at most 8 bytes of records, the batches are too small to gain from compression.
options: {KP-COMPR-OFF.expect-compression: 1}
