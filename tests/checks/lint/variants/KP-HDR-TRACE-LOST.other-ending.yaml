# SPDX-License-Identifier: MIT
# The two values differ only in their last byte.
miss:
  server: 10.0.0.2:9092
  clientId: t1
  client: 10.0.0.1:50000
  steps:
    - {request: Fetch, version: 11, body: {replicaId: -1, maxWaitMs: 500, minBytes: 1, topics: [{topic: in, partitions: [{partition: 0, fetchOffset: 5, partitionMaxBytes: 1048576}]}], maxBytes: 52428800, isolationLevel: 0, sessionId: 0, sessionEpoch: -1}, answer: {responses: [{topic: in, partitions: [{partitionIndex: 0, errorCode: 0, highWatermark: 9, records: [{baseOffset: 5, records: [{key: kk, value: vvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvva, headers: [[traceparent, "00-11111111111111111111111111111111-2222222222222222-01"]]}]}], lastStableOffset: 9, logStartOffset: 0}]}], sessionId: 0, errorCode: 0}}
    - {request: Produce, version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: out, partitionData: [{index: 0, records: [{records: [{key: kk, value: vvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvb}]}]}]}]}, answer: {responses: [{name: out, partitionResponses: [{index: 0, errorCode: 0, baseOffset: 0}]}]}}
