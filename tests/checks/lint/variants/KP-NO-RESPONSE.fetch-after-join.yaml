hit:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - steps:
        - {request: "JoinGroup", version: 5, body: {groupId: "g", sessionTimeoutMs: 10000, rebalanceTimeoutMs: 300000, memberId: "m", protocolType: "consumer"}, answer: {errorCode: 0, generationId: 1, protocolName: "range", memberId: "m"}}
        - {request: "SyncGroup", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, answer: {}}
        - {request: "Fetch", version: 11, body: {replicaId: -1, maxWaitMs: 500, topics: [{topic: "o", partitions: [{fetchOffset: 5, partitionMaxBytes: 1000000}]}], sessionId: 0, sessionEpoch: -1, isolationLevel: 1}}
        - {window: 60000, pause: 120s}
message: "Fetch v11 (correlation id 2) from 10.0.0.1:50000 to 10.0.0.2:9092 got no response within 120 s; then the connection was closed from the client's address."
count: 1
also: [KP-RESPONSE-IMPOSSIBLE]
