hit:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - close: "open"
      steps:
        - {request: "JoinGroup", version: 5, body: {groupId: "g", sessionTimeoutMs: 10000, rebalanceTimeoutMs: 300000, memberId: "", protocolType: "consumer"}, answer: {errorCode: 79, generationId: -1, protocolName: "range", memberId: "a"}}
        - {request: "JoinGroup", version: 5, body: {groupId: "g", sessionTimeoutMs: 10000, rebalanceTimeoutMs: 300000, memberId: "", protocolType: "consumer"}, answer: {errorCode: 79, generationId: -1, protocolName: "range", memberId: "m"}}
        - {request: "JoinGroup", version: 5, body: {groupId: "g", sessionTimeoutMs: 10000, rebalanceTimeoutMs: 300000, memberId: "m", protocolType: "consumer"}}
        - {window: 60000, pause: 8s}
message: "g: member id a was issued, but no captured request uses it."
count: 1
