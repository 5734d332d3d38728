# SPDX-License-Identifier: MIT
hit:
  client: 10.0.0.2:50000
  clientId: billing
  steps:
    - {request: Produce, version: 7, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{key: k0, value: v0, headers: [[__dlq.errors.topic, payments], [__dlq.errors.offset, "41"], [__dlq.errors.message, Offset rejected by client.]]}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 0}]}]}}
miss:
  client: 10.0.0.2:50000
  clientId: billing
  steps:
    - {request: Produce, version: 7, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{key: k0, value: v0, headers: [[dlq, "no"]]}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 0}]}]}}
message: "orders contains dead letters from payments, caused by Offset rejected by client."
