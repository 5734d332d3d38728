# SPDX-License-Identifier: MIT
# One record is produced, replicated and consumed.
hit:
  steps:
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: x, headers: [[h, null]]}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 0}]}]}}
    - {request: Fetch, version: 11, body: {replicaId: 2, sessionEpoch: -1, topics: [{topic: orders, partitions: [{partition: 0, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 1, records: [{records: [{value: x, headers: [[h, null]]}]}]}]}]}}
    - {request: Fetch, version: 11, body: {replicaId: -1, sessionEpoch: -1, topics: [{topic: orders, partitions: [{partition: 0, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 1, records: [{records: [{value: x, headers: [[h, null]]}]}]}]}]}}
count: 1
message: "Header \"h\" in orders has null values (1 produced)."
