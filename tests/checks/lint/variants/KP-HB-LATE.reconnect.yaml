hit:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - steps:
        - {request: "JoinGroup", version: 5, body: {groupId: "g", sessionTimeoutMs: 10000, rebalanceTimeoutMs: 300000, memberId: "m", protocolType: "consumer"}, answer: {errorCode: 0, generationId: 1, protocolName: "range", memberId: "m"}}
        - {request: "SyncGroup", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, answer: {}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, answer: {errorCode: 0}}
    - begin: "2s"
      steps:
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "15s", answer: {errorCode: 25}}
message: "g: no heartbeat from m was captured for 15001 ms; the session timeout is 10000 ms."
count: 1
also: [KP-RESPONSE-IMPOSSIBLE]
