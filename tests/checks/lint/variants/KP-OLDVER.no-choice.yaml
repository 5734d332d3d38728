# SPDX-License-Identifier: MIT
hit:
  clientId: billing
  steps:
    - {request: ApiVersions, version: 3, body: {clientSoftwareName: librdkafka, clientSoftwareVersion: '2.11.0'}, answer: {apiKeys: [{apiKey: 8, minVersion: 0, maxVersion: 1}]}}
    - {request: OffsetCommit, version: 1, body: {groupId: g}, answer: {}}
message: >-
  10.0.0.1:50000 ("billing") sends OffsetCommit v1 (1 time): Kafka 4 supports only v2 and later. The server, or a proxy before it, offers no newer version.
severity: info
