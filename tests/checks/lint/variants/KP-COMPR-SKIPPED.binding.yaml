# SPDX-License-Identifier: MIT
hit:
  clientId: billing
  steps:
    - {request: ApiVersions, version: 3, body: {clientSoftwareName: confluent-kafka-python, clientSoftwareVersion: '2.12.0-rdkafka-2.3.0'}, answer: {apiKeys: [{apiKey: 0, minVersion: 3, maxVersion: 9}, {apiKey: 1, minVersion: 4, maxVersion: 12}, {apiKey: 10, minVersion: 0, maxVersion: 4}]}}
    - {request: Produce, version: 7, body: {acks: 1, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: {text: 'the same again ', times: 40}}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0}]}]}}
miss:
  clientId: billing
  steps:
    - {request: ApiVersions, version: 3, body: {clientSoftwareName: confluent-kafka-python, clientSoftwareVersion: '2.3.0-rdkafka-2.12.0'}, answer: {apiKeys: [{apiKey: 0, minVersion: 3, maxVersion: 9}, {apiKey: 1, minVersion: 4, maxVersion: 12}, {apiKey: 10, minVersion: 0, maxVersion: 4}]}}
    - {request: Produce, version: 7, body: {acks: 1, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: {text: 'the same again ', times: 40}}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0}]}]}}
