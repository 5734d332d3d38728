# SPDX-License-Identifier: MIT
# Java's producer 0.11.0.0 loses the headers when it splits a batch.
hit:
  steps:
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: orders, partitionData: [{records: [{records: [{value: a, headers: [[tenant, south]]}, {value: b}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{errorCode: 10}]}]}}
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: orders, partitionData: [{records: [{records: [{value: a}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{errorCode: 0}]}]}}
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: orders, partitionData: [{records: [{records: [{value: b}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{errorCode: 0, baseOffset: 1}]}]}}
