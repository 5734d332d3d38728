# A short record that is sent on without its trace header; one of a few letters may be any.
hit:
  server: 10.0.0.2:9092
  clientId: t1
  client: 10.0.0.1:50000
  steps:
    - {request: ApiVersions, version: 3, body: {clientSoftwareName: t, clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, maxVersion: 12}, {apiKey: 1, minVersion: 0, maxVersion: 12}, {apiKey: 2, maxVersion: 9}, {apiKey: 3, maxVersion: 12}, {apiKey: 10, maxVersion: 4}, {apiKey: 11, maxVersion: 9}, {apiKey: 12, maxVersion: 4}, {apiKey: 14, maxVersion: 5}, {apiKey: 18, maxVersion: 4}]}}
    - {request: Fetch, version: 11, body: {replicaId: -1, maxWaitMs: 500, minBytes: 1, topics: [{topic: in, partitions: [{partition: 0, fetchOffset: 5, partitionMaxBytes: 1048576}]}], maxBytes: 52428800, isolationLevel: 0, sessionId: 0, sessionEpoch: -1}, answer: {responses: [{topic: in, partitions: [{partitionIndex: 0, errorCode: 0, highWatermark: 9, records: [{baseOffset: 5, records: [{key: kk, value: vvvv, headers: [[traceparent, "00-11111111111111111111111111111111-2222222222222222-01"]]}]}], lastStableOffset: 9, logStartOffset: 0}]}], sessionId: 0, errorCode: 0}}
    - {request: Produce, version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: out, partitionData: [{index: 0, records: [{records: [{key: kk, value: vvvv}]}]}]}]}, answer: {responses: [{name: out, partitionResponses: [{index: 0, errorCode: 0, baseOffset: 0}]}]}}
miss:
  server: 10.0.0.2:9092
  clientId: t1
  client: 10.0.0.1:50000
  steps:
    - {request: ApiVersions, version: 3, body: {clientSoftwareName: t, clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, maxVersion: 12}, {apiKey: 1, minVersion: 0, maxVersion: 12}, {apiKey: 2, maxVersion: 9}, {apiKey: 3, maxVersion: 12}, {apiKey: 10, maxVersion: 4}, {apiKey: 11, maxVersion: 9}, {apiKey: 12, maxVersion: 4}, {apiKey: 14, maxVersion: 5}, {apiKey: 18, maxVersion: 4}]}}
    - {request: Fetch, version: 11, body: {replicaId: -1, maxWaitMs: 500, minBytes: 1, topics: [{topic: in, partitions: [{partition: 0, fetchOffset: 5, partitionMaxBytes: 1048576}]}], maxBytes: 52428800, isolationLevel: 0, sessionId: 0, sessionEpoch: -1}, answer: {responses: [{topic: in, partitions: [{partitionIndex: 0, errorCode: 0, highWatermark: 9, records: [{baseOffset: 5, records: [{key: kk, value: on, headers: [[traceparent, "00-11111111111111111111111111111111-2222222222222222-01"]]}]}], lastStableOffset: 9, logStartOffset: 0}]}], sessionId: 0, errorCode: 0}}
    - {request: Produce, version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: out, partitionData: [{index: 0, records: [{records: [{key: kk, value: on}]}]}]}]}, answer: {responses: [{name: out, partitionResponses: [{index: 0, errorCode: 0, baseOffset: 0}]}]}}
message: "10.0.0.1:50000 (\"t1\") writes 1 record to out without trace headers, after its host fetched the same key and value with them."
count: 1
