# SPDX-License-Identifier: MIT
# Both headers are well-formed.
hit:
  clientId: t1
  steps:
    - {request: Produce, version: 7, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: a value that is long enough, headers: [[traceparent, 00-aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa-2222222222222222-01], [traceparent, 00-bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb-2222222222222222-01]]}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 0}]}]}}
miss:
  steps:
    - {request: Produce, version: 7, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: a value that is long enough, headers: [[traceparent, 00-aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa-2222222222222222-01], [traceparent, 00-aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa-2222222222222222-01]]}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 0}]}]}}
message: '10.0.0.1:50000 ("t1") writes a record with two different traceparent headers to orders.'
