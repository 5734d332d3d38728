# Brokers of Kafka 4 advertise Produce from 0 on, so that librdkafka keeps compression on (KAFKA-18659).
miss:
  clientId: billing
  steps:
    - {request: ApiVersions, version: 3, body: {clientSoftwareName: demo, clientSoftwareVersion: '1'}, answer: {apiKeys: [{apiKey: 0, maxVersion: 13}, {apiKey: 1, minVersion: 4, maxVersion: 18}, {apiKey: 3, maxVersion: 13}, {apiKey: 18, maxVersion: 5}]}}
    - request: Produce
      version: 9
      body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{key: k0, value: v0}]}]}]}]}
      answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 812}]}]}
