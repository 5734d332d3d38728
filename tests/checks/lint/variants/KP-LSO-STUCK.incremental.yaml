hit:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - steps:
        - {request: "Fetch", version: 11, body: {replicaId: -1, maxWaitMs: 500, topics: [{topic: "o", partitions: [{fetchOffset: 5, partitionMaxBytes: 1000000}]}], sessionId: 0, sessionEpoch: 0, isolationLevel: 1}, answer: {responses: [{topic: "o", partitions: [{records: "", highWatermark: 9, lastStableOffset: 5}]}], sessionId: 7}}
        - {request: "Fetch", version: 11, body: {replicaId: -1, maxWaitMs: 500, topics: [], sessionId: 7, sessionEpoch: 1, isolationLevel: 1}, pause: "10s", answer: {responses: [], sessionId: 7}}
        - {request: "Fetch", version: 11, body: {replicaId: -1, maxWaitMs: 500, topics: [], sessionId: 7, sessionEpoch: 2, isolationLevel: 1}, pause: "10s", answer: {responses: [], sessionId: 7}}
        - {request: "Fetch", version: 11, body: {replicaId: -1, maxWaitMs: 500, topics: [], sessionId: 7, sessionEpoch: 3, isolationLevel: 1}, pause: "10s", answer: {responses: [], sessionId: 7}}
        - {request: "Fetch", version: 11, body: {replicaId: -1, maxWaitMs: 500, topics: [], sessionId: 7, sessionEpoch: 4, isolationLevel: 1}, pause: "10s", answer: {responses: [], sessionId: 7}}
        - {request: "Fetch", version: 11, body: {replicaId: -1, maxWaitMs: 500, topics: [], sessionId: 7, sessionEpoch: 5, isolationLevel: 1}, pause: "10s", answer: {responses: [], sessionId: 7}}
        - {request: "Fetch", version: 11, body: {replicaId: -1, maxWaitMs: 500, topics: [], sessionId: 7, sessionEpoch: 6, isolationLevel: 1}, pause: "10s", answer: {responses: [], sessionId: 7}}
        - {request: "Fetch", version: 11, body: {replicaId: -1, maxWaitMs: 500, topics: [], sessionId: 7, sessionEpoch: 7, isolationLevel: 1}, pause: "10s", answer: {responses: [], sessionId: 7}}
        - {request: "Fetch", version: 11, body: {replicaId: -1, maxWaitMs: 500, topics: [], sessionId: 7, sessionEpoch: 8, isolationLevel: 1}, pause: "10s", answer: {responses: [], sessionId: 7}}
        - {request: "Fetch", version: 11, body: {replicaId: -1, maxWaitMs: 500, topics: [], sessionId: 7, sessionEpoch: 9, isolationLevel: 1}, pause: "10s", answer: {responses: [], sessionId: 7}}
        - {request: "Fetch", version: 11, body: {replicaId: -1, maxWaitMs: 500, topics: [], sessionId: 7, sessionEpoch: 10, isolationLevel: 1}, pause: "10s", answer: {responses: [], sessionId: 7}}
        - {request: "Fetch", version: 11, body: {replicaId: -1, maxWaitMs: 500, topics: [], sessionId: 7, sessionEpoch: 11, isolationLevel: 1}, pause: "10s", answer: {responses: [], sessionId: 7}}
        - {request: "Fetch", version: 11, body: {replicaId: -1, maxWaitMs: 500, topics: [], sessionId: 7, sessionEpoch: 12, isolationLevel: 1}, pause: "10s", answer: {responses: [], sessionId: 7}}
message: "o-0: last stable offset stays at 5 while the high watermark is 9 (120 s)."
count: 7
