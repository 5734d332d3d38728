# SPDX-License-Identifier: MIT
# A success ends the wait.
hit:
  steps:
    - {request: AddPartitionsToTxn, version: 3, pause: 2s, body: {v3AndBelowTransactionalId: t, v3AndBelowTopics: [{name: orders, partitions: [0]}]}, answer: {resultsByTopicV3AndBelow: [{name: orders, resultsByPartition: [{partitionIndex: 0, partitionErrorCode: 51}]}]}}
    - {request: AddPartitionsToTxn, version: 3, pause: 20ms, body: {v3AndBelowTransactionalId: t, v3AndBelowTopics: [{name: orders, partitions: [0]}]}, answer: {resultsByTopicV3AndBelow: [{name: orders, resultsByPartition: [{partitionIndex: 0, partitionErrorCode: 0}]}]}}
    - {request: AddPartitionsToTxn, version: 3, pause: 2s, body: {v3AndBelowTransactionalId: t, v3AndBelowTopics: [{name: orders, partitions: [0]}]}, answer: {resultsByTopicV3AndBelow: [{name: orders, resultsByPartition: [{partitionIndex: 0, partitionErrorCode: 51}]}]}}
    - {request: AddPartitionsToTxn, version: 3, pause: 20ms, body: {v3AndBelowTransactionalId: t, v3AndBelowTopics: [{name: orders, partitions: [0]}]}, answer: {resultsByTopicV3AndBelow: [{name: orders, resultsByPartition: [{partitionIndex: 0, partitionErrorCode: 0}]}]}}
severity: info
count: 2
