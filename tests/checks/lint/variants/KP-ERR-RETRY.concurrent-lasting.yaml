# SPDX-License-Identifier: MIT
# The previous transaction does not complete.
hit:
  steps:
    - {request: Produce, version: 9, pause: 600ms, body: {transactionalId: t, acks: -1, topicData: [{name: orders, partitionData: [{index: 0, records: [{producerId: 7, producerEpoch: 0, baseSequence: 0, transactional: true, records: [{value: x}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 51}]}]}}
    - {request: Produce, version: 9, pause: 600ms, body: {transactionalId: t, acks: -1, topicData: [{name: orders, partitionData: [{index: 0, records: [{producerId: 7, producerEpoch: 0, baseSequence: 0, transactional: true, records: [{value: x}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 51}]}]}}
    - {request: Produce, version: 9, pause: 600ms, body: {transactionalId: t, acks: -1, topicData: [{name: orders, partitionData: [{index: 0, records: [{producerId: 7, producerEpoch: 0, baseSequence: 0, transactional: true, records: [{value: x}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 51}]}]}}
severity: notice
count: 1
