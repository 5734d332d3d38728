# SPDX-License-Identifier: MIT
# Spring writes one stack trace by default. Two are a trace that grows with each retry.
hit:
  steps:
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: x, headers: [[kafka_dlt-exception-stacktrace, {text: "at x ", times: 500}], [kafka_dlt-exception-stacktrace, {text: "at x ", times: 500}]]}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 0}]}]}}
miss:
  steps:
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: x, headers: [[kafka_dlt-exception-stacktrace, {text: "at x ", times: 1000}]]}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 0}]}]}}
