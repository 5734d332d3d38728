# SPDX-License-Identifier: MIT
# The content type decides the mode of each record, in any letter case (CloudEvents' Kafka binding, section 3).
hit:
  steps:
    - {request: Produce, version: 7, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: a value that is long enough, headers: [[ce_type, t], [content-type, Application/CloudEvents+JSON]]}, {value: a value that is long enough, headers: [[ce_type, t], [content-type, application/json]]}, {value: a value that is long enough, headers: [[ce_type, t], [content-type, Application/CloudEvents+JSON]]}, {value: a value that is long enough, headers: [[ce_type, t], [content-type, Application/CloudEvents+JSON]]}, {value: a value that is long enough, headers: [[ce_type, t], [content-type, application/json]]}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 0}]}]}}
miss:
  steps:
    - {request: Produce, version: 7, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: a value that is long enough, headers: [[ce_type, t], [content-type, Application/CloudEvents+JSON]]}, {value: a value that is long enough, headers: [[ce_type, t], [content-type, Application/CloudEvents+JSON]]}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 0}]}]}}
count: 2
