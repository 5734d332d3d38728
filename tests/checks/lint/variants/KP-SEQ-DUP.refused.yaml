# SPDX-License-Identifier: MIT
# After a timeout the broker may have the batch; after CONCURRENT_TRANSACTIONS it does not.
hit:
  steps:
    - {request: Produce, version: 9, pause: 20ms, body: {transactionalId: t, acks: -1, topicData: [{name: orders, partitionData: [{index: 0, records: [{producerId: 7, producerEpoch: 0, baseSequence: 0, transactional: true, records: [{value: x}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 7}]}]}}
    - {request: Produce, version: 9, pause: 20ms, body: {transactionalId: t, acks: -1, topicData: [{name: orders, partitionData: [{index: 0, records: [{producerId: 7, producerEpoch: 0, baseSequence: 0, transactional: true, records: [{value: x}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 0}]}]}}
miss:
  steps:
    - {request: Produce, version: 9, pause: 20ms, body: {transactionalId: t, acks: -1, topicData: [{name: orders, partitionData: [{index: 0, records: [{producerId: 7, producerEpoch: 0, baseSequence: 0, transactional: true, records: [{value: x}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 51}]}]}}
    - {request: Produce, version: 9, pause: 20ms, body: {transactionalId: t, acks: -1, topicData: [{name: orders, partitionData: [{index: 0, records: [{producerId: 7, producerEpoch: 0, baseSequence: 0, transactional: true, records: [{value: x}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 0}]}]}}
also: [KP-ERR-DEGRADED]
