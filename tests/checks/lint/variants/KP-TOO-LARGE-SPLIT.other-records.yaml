# SPDX-License-Identifier: MIT
# librdkafka fails the records of a refused batch, and goes on with others.
miss:
  steps:
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: orders, partitionData: [{records: [{records: [{value: a}, {value: b}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{errorCode: 10}]}]}}
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: orders, partitionData: [{records: [{records: [{value: c}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{errorCode: 0}]}]}}
also: [KP-TOO-LARGE]
