# SPDX-License-Identifier: MIT
hit:
  client: 10.0.0.2:50000
  clientId: billing
  steps:
    - {request: Produce, version: 7, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{key: k0, value: v0, headers: [[ce-specversion, "1.0"], [ce-id, a], [ce-source, s], [ce-type, t]]}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 0}]}]}}
miss:
  client: 10.0.0.2:50000
  clientId: billing
  steps:
    - {request: Produce, version: 7, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{key: k0, value: v0, headers: [[ce-specversion, "1.0"], [ce_specversion, "1.0"], [ce_id, a], [ce_source, s], [ce_type, t]]}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 0}]}]}}
    - {request: Produce, version: 7, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{key: k0, value: v0, headers: [[ce-specversion, "1.0"], [content-type, application/cloudevents+json]]}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 1}]}]}}
    - {request: Produce, version: 7, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{key: k0, value: v0, headers: [[ce-region, eu]]}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 2}]}]}}
message: '10.0.0.2:50000 ("billing") writes incomplete CloudEvents to orders: ce_specversion, ce_id, ce_source, ce_type are missing, and specversion has the prefix ce- instead of ce_.'
