hit:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - closedBy: "server"
      steps:
        - {request: Heartbeat, version: 3, at: 3s, body: {groupId: g, memberId: m, generationId: 1}, answer: {errorCode: 0}}
        - {request: Heartbeat, version: 3, at: 6s, body: {groupId: g, memberId: m, generationId: 1}, answer: {errorCode: 0}}
        - {request: Heartbeat, version: 3, at: 9s, body: {groupId: g, memberId: m, generationId: 1}, answer: {errorCode: 0}}
        - {request: Heartbeat, version: 3, at: 12s, body: {groupId: g, memberId: m, generationId: 1}, answer: {errorCode: 0}}
        - {request: Heartbeat, version: 3, at: 15s, body: {groupId: g, memberId: m, generationId: 1}, answer: {errorCode: 0}}
        - {request: Heartbeat, version: 3, at: 18s, body: {groupId: g, memberId: m, generationId: 1}, answer: {errorCode: 0}}
        - {request: Heartbeat, version: 3, at: 21s, body: {groupId: g, memberId: m, generationId: 1}, answer: {errorCode: 0}}
        - {request: Heartbeat, version: 3, at: 24s, body: {groupId: g, memberId: m, generationId: 1}, answer: {errorCode: 0}}
        - {request: Heartbeat, version: 3, at: 27s, body: {groupId: g, memberId: m, generationId: 1}, answer: {errorCode: 0}}
        - {request: Heartbeat, version: 3, at: 30s, body: {groupId: g, memberId: m, generationId: 1}, answer: {errorCode: 0}}
        - {request: Heartbeat, version: 3, at: 33s, body: {groupId: g, memberId: m, generationId: 1}, answer: {errorCode: 0}}
        - {request: Heartbeat, version: 3, at: 36s, body: {groupId: g, memberId: m, generationId: 1}, answer: {errorCode: 0}}
        - {request: Heartbeat, version: 3, at: 39s, body: {groupId: g, memberId: m, generationId: 1}, answer: {errorCode: 0}}
        - {pause: 600s}
message: "No request from 10.0.0.1:50000 (\"t1\") was captured for 600 s, although its connection stayed open."
count: 1
