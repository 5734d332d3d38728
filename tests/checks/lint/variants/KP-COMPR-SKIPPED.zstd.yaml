# SPDX-License-Identifier: MIT
# As librdkafka 2.11.0 and 2.11.1 behave against a mock cluster with these versions.
hit:
  clientId: billing
  steps:
    - {request: ApiVersions, version: 3, body: {clientSoftwareName: librdkafka, clientSoftwareVersion: '2.11.1'}, answer: {apiKeys: [{apiKey: 0, minVersion: 0, maxVersion: 9}, {apiKey: 1, minVersion: 4, maxVersion: 9}, {apiKey: 10, minVersion: 0, maxVersion: 4}]}}
    - {request: Produce, version: 7, body: {acks: 1, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: {text: 'the same again ', times: 40}}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0}]}]}}
miss:
  clientId: billing
  steps:
    - {request: ApiVersions, version: 3, body: {clientSoftwareName: librdkafka, clientSoftwareVersion: '2.11.0'}, answer: {apiKeys: [{apiKey: 0, minVersion: 3, maxVersion: 9}, {apiKey: 1, minVersion: 4, maxVersion: 12}, {apiKey: 10, minVersion: 0, maxVersion: 4}]}}
    - {request: Produce, version: 7, body: {acks: 1, topicData: [{name: orders, partitionData: [{index: 0, records: [{codec: zstd, records: [{value: {text: 'the same again ', times: 40}}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0}]}]}}
message: >-
  10.0.0.1:50000 ("billing") sends uncompressed batches to orders, perhaps in spite of its settings: librdkafka skips zstd, because the server does not offer both Produce v7 and Fetch v10.
