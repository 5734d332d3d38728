miss:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - close: "open"
      steps:
        - {request: "Metadata", version: 4, body: {}, answer: {}}
        - {request: "JoinGroup", version: 5, body: {groupId: "g", sessionTimeoutMs: 10000, rebalanceTimeoutMs: 300000, memberId: "m", protocolType: "consumer"}}
        - {request: "Metadata", version: 4, body: {}}
        - {window: 60000, pause: 40s}
