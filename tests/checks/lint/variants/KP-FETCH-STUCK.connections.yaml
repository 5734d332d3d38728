# A new connection for each try; and one that looks for the beginning each time.
hit:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - client: "10.0.0.1:50000"
      begin: 0s
      steps:
        - {request: ApiVersions, version: 3, body: {clientSoftwareName: t, clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, maxVersion: 12}, {apiKey: 1, minVersion: 0, maxVersion: 12}, {apiKey: 2, maxVersion: 9}, {apiKey: 3, maxVersion: 12}, {apiKey: 10, maxVersion: 4}, {apiKey: 11, maxVersion: 9}, {apiKey: 12, maxVersion: 4}, {apiKey: 14, maxVersion: 5}, {apiKey: 18, maxVersion: 4}]}}
        - {request: Fetch, version: 11, body: {replicaId: -1, maxWaitMs: 500, minBytes: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 40, partitionMaxBytes: 1048576}]}], maxBytes: 52428800, isolationLevel: 0, sessionId: 0, sessionEpoch: -1}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, errorCode: 0, highWatermark: 44, records: [{baseOffset: 40, records: [{key: k0, value: v0}, {key: k1, value: v1}]}], lastStableOffset: 44, logStartOffset: 0}]}], sessionId: 0, errorCode: 0}}
    - client: "10.0.0.1:50001"
      begin: 1s
      steps:
        - {request: ApiVersions, version: 3, body: {clientSoftwareName: t, clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, maxVersion: 12}, {apiKey: 1, minVersion: 0, maxVersion: 12}, {apiKey: 2, maxVersion: 9}, {apiKey: 3, maxVersion: 12}, {apiKey: 10, maxVersion: 4}, {apiKey: 11, maxVersion: 9}, {apiKey: 12, maxVersion: 4}, {apiKey: 14, maxVersion: 5}, {apiKey: 18, maxVersion: 4}]}}
        - {request: Fetch, version: 11, body: {replicaId: -1, maxWaitMs: 500, minBytes: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 40, partitionMaxBytes: 1048576}]}], maxBytes: 52428800, isolationLevel: 0, sessionId: 0, sessionEpoch: -1}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, errorCode: 0, highWatermark: 44, records: [{baseOffset: 40, records: [{key: k0, value: v0}, {key: k1, value: v1}]}], lastStableOffset: 44, logStartOffset: 0}]}], sessionId: 0, errorCode: 0}}
    - client: "10.0.0.1:50002"
      begin: 2s
      steps:
        - {request: ApiVersions, version: 3, body: {clientSoftwareName: t, clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, maxVersion: 12}, {apiKey: 1, minVersion: 0, maxVersion: 12}, {apiKey: 2, maxVersion: 9}, {apiKey: 3, maxVersion: 12}, {apiKey: 10, maxVersion: 4}, {apiKey: 11, maxVersion: 9}, {apiKey: 12, maxVersion: 4}, {apiKey: 14, maxVersion: 5}, {apiKey: 18, maxVersion: 4}]}}
        - {request: Fetch, version: 11, body: {replicaId: -1, maxWaitMs: 500, minBytes: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 40, partitionMaxBytes: 1048576}]}], maxBytes: 52428800, isolationLevel: 0, sessionId: 0, sessionEpoch: -1}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, errorCode: 0, highWatermark: 44, records: [{baseOffset: 40, records: [{key: k0, value: v0}, {key: k1, value: v1}]}], lastStableOffset: 44, logStartOffset: 0}]}], sessionId: 0, errorCode: 0}}
    - client: "10.0.0.1:50003"
      begin: 3s
      steps:
        - {request: ApiVersions, version: 3, body: {clientSoftwareName: t, clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, maxVersion: 12}, {apiKey: 1, minVersion: 0, maxVersion: 12}, {apiKey: 2, maxVersion: 9}, {apiKey: 3, maxVersion: 12}, {apiKey: 10, maxVersion: 4}, {apiKey: 11, maxVersion: 9}, {apiKey: 12, maxVersion: 4}, {apiKey: 14, maxVersion: 5}, {apiKey: 18, maxVersion: 4}]}}
        - {request: Fetch, version: 11, body: {replicaId: -1, maxWaitMs: 500, minBytes: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 40, partitionMaxBytes: 1048576}]}], maxBytes: 52428800, isolationLevel: 0, sessionId: 0, sessionEpoch: -1}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, errorCode: 0, highWatermark: 44, records: [{baseOffset: 40, records: [{key: k0, value: v0}, {key: k1, value: v1}]}], lastStableOffset: 44, logStartOffset: 0}]}], sessionId: 0, errorCode: 0}}
miss:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - client: "10.0.0.1:50000"
      begin: 0s
      steps:
        - {request: ApiVersions, version: 3, body: {clientSoftwareName: t, clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, maxVersion: 12}, {apiKey: 1, minVersion: 0, maxVersion: 12}, {apiKey: 2, maxVersion: 9}, {apiKey: 3, maxVersion: 12}, {apiKey: 10, maxVersion: 4}, {apiKey: 11, maxVersion: 9}, {apiKey: 12, maxVersion: 4}, {apiKey: 14, maxVersion: 5}, {apiKey: 18, maxVersion: 4}]}}
        - {request: ListOffsets, version: 5, body: {replicaId: -1, isolationLevel: 0, topics: [{name: orders, partitions: [{partitionIndex: 0, timestamp: -2}]}]}, answer: {topics: [{name: orders, partitions: [{partitionIndex: 0, errorCode: 0, timestamp: -1, offset: 40}]}]}}
        - {request: Fetch, version: 11, body: {replicaId: -1, maxWaitMs: 500, minBytes: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 40, partitionMaxBytes: 1048576}]}], maxBytes: 52428800, isolationLevel: 0, sessionId: 0, sessionEpoch: -1}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, errorCode: 0, highWatermark: 44, records: [{baseOffset: 40, records: [{key: k0, value: v0}, {key: k1, value: v1}]}], lastStableOffset: 44, logStartOffset: 40}]}], sessionId: 0, errorCode: 0}}
    - client: "10.0.0.1:50001"
      begin: 1s
      steps:
        - {request: ApiVersions, version: 3, body: {clientSoftwareName: t, clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, maxVersion: 12}, {apiKey: 1, minVersion: 0, maxVersion: 12}, {apiKey: 2, maxVersion: 9}, {apiKey: 3, maxVersion: 12}, {apiKey: 10, maxVersion: 4}, {apiKey: 11, maxVersion: 9}, {apiKey: 12, maxVersion: 4}, {apiKey: 14, maxVersion: 5}, {apiKey: 18, maxVersion: 4}]}}
        - {request: ListOffsets, version: 5, body: {replicaId: -1, isolationLevel: 0, topics: [{name: orders, partitions: [{partitionIndex: 0, timestamp: -2}]}]}, answer: {topics: [{name: orders, partitions: [{partitionIndex: 0, errorCode: 0, timestamp: -1, offset: 40}]}]}}
        - {request: Fetch, version: 11, body: {replicaId: -1, maxWaitMs: 500, minBytes: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 40, partitionMaxBytes: 1048576}]}], maxBytes: 52428800, isolationLevel: 0, sessionId: 0, sessionEpoch: -1}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, errorCode: 0, highWatermark: 44, records: [{baseOffset: 40, records: [{key: k0, value: v0}, {key: k1, value: v1}]}], lastStableOffset: 44, logStartOffset: 40}]}], sessionId: 0, errorCode: 0}}
    - client: "10.0.0.1:50002"
      begin: 2s
      steps:
        - {request: ApiVersions, version: 3, body: {clientSoftwareName: t, clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, maxVersion: 12}, {apiKey: 1, minVersion: 0, maxVersion: 12}, {apiKey: 2, maxVersion: 9}, {apiKey: 3, maxVersion: 12}, {apiKey: 10, maxVersion: 4}, {apiKey: 11, maxVersion: 9}, {apiKey: 12, maxVersion: 4}, {apiKey: 14, maxVersion: 5}, {apiKey: 18, maxVersion: 4}]}}
        - {request: ListOffsets, version: 5, body: {replicaId: -1, isolationLevel: 0, topics: [{name: orders, partitions: [{partitionIndex: 0, timestamp: -2}]}]}, answer: {topics: [{name: orders, partitions: [{partitionIndex: 0, errorCode: 0, timestamp: -1, offset: 40}]}]}}
        - {request: Fetch, version: 11, body: {replicaId: -1, maxWaitMs: 500, minBytes: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 40, partitionMaxBytes: 1048576}]}], maxBytes: 52428800, isolationLevel: 0, sessionId: 0, sessionEpoch: -1}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, errorCode: 0, highWatermark: 44, records: [{baseOffset: 40, records: [{key: k0, value: v0}, {key: k1, value: v1}]}], lastStableOffset: 44, logStartOffset: 40}]}], sessionId: 0, errorCode: 0}}
    - client: "10.0.0.1:50003"
      begin: 3s
      steps:
        - {request: ApiVersions, version: 3, body: {clientSoftwareName: t, clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, maxVersion: 12}, {apiKey: 1, minVersion: 0, maxVersion: 12}, {apiKey: 2, maxVersion: 9}, {apiKey: 3, maxVersion: 12}, {apiKey: 10, maxVersion: 4}, {apiKey: 11, maxVersion: 9}, {apiKey: 12, maxVersion: 4}, {apiKey: 14, maxVersion: 5}, {apiKey: 18, maxVersion: 4}]}}
        - {request: ListOffsets, version: 5, body: {replicaId: -1, isolationLevel: 0, topics: [{name: orders, partitions: [{partitionIndex: 0, timestamp: -2}]}]}, answer: {topics: [{name: orders, partitions: [{partitionIndex: 0, errorCode: 0, timestamp: -1, offset: 40}]}]}}
        - {request: Fetch, version: 11, body: {replicaId: -1, maxWaitMs: 500, minBytes: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 40, partitionMaxBytes: 1048576}]}], maxBytes: 52428800, isolationLevel: 0, sessionId: 0, sessionEpoch: -1}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, errorCode: 0, highWatermark: 44, records: [{baseOffset: 40, records: [{key: k0, value: v0}, {key: k1, value: v1}]}], lastStableOffset: 44, logStartOffset: 40}]}], sessionId: 0, errorCode: 0}}
message: "10.0.0.1:50002 (\"t1\") fetched orders-0 at offset 40 repeatedly (4 times), although each response had records. The complete batches of the last response have offsets 40 to 41, so the next offset is 42."
count: 4
