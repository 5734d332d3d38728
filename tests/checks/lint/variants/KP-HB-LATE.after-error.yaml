hit:
  clientId: "t1"
  connections:
    - steps:
        - {request: "JoinGroup", version: 5, body: {groupId: "g", sessionTimeoutMs: 10000, rebalanceTimeoutMs: 300000, memberId: "m", protocolType: "consumer"}, answer: {generationId: 1, protocolName: "range", memberId: "m"}}
        - {request: "SyncGroup", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, answer: {}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, answer: {errorCode: 14}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, answer: {errorCode: 0}, pause: "3s"}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, answer: {errorCode: 25}, pause: "15s"}
also: [KP-RESPONSE-IMPOSSIBLE]
