hit:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - steps:
        - {request: "JoinGroup", version: 5, body: {groupId: "g", sessionTimeoutMs: 10000, rebalanceTimeoutMs: 300000, memberId: "", protocolType: "consumer"}, answer: {errorCode: 79, generationId: -1, protocolName: "range", memberId: "m0"}}
        - {request: "JoinGroup", version: 5, body: {groupId: "g", sessionTimeoutMs: 10000, rebalanceTimeoutMs: 300000, memberId: "", protocolType: "consumer"}, answer: {errorCode: 79, generationId: -1, protocolName: "range", memberId: "m1"}}
        - {request: "JoinGroup", version: 5, body: {groupId: "g", sessionTimeoutMs: 10000, rebalanceTimeoutMs: 300000, memberId: "", protocolType: "consumer"}, answer: {errorCode: 79, generationId: -1, protocolName: "range", memberId: "m2"}}
        - {request: "JoinGroup", version: 5, body: {groupId: "g", sessionTimeoutMs: 10000, rebalanceTimeoutMs: 300000, memberId: "", protocolType: "consumer"}, answer: {errorCode: 79, generationId: -1, protocolName: "range", memberId: "m3"}}
        - {request: "JoinGroup", version: 5, body: {groupId: "g", sessionTimeoutMs: 10000, rebalanceTimeoutMs: 300000, memberId: "", protocolType: "consumer"}, answer: {errorCode: 79, generationId: -1, protocolName: "range", memberId: "m4"}}
        - {request: "JoinGroup", version: 5, body: {groupId: "g", sessionTimeoutMs: 10000, rebalanceTimeoutMs: 300000, memberId: "", protocolType: "consumer"}, answer: {errorCode: 79, generationId: -1, protocolName: "range", memberId: "m5"}}
        - {request: "JoinGroup", version: 5, body: {groupId: "g", sessionTimeoutMs: 10000, rebalanceTimeoutMs: 300000, memberId: "", protocolType: "consumer"}, answer: {errorCode: 79, generationId: -1, protocolName: "range", memberId: "m6"}}
        - {request: "JoinGroup", version: 5, body: {groupId: "g", sessionTimeoutMs: 10000, rebalanceTimeoutMs: 300000, memberId: "", protocolType: "consumer"}, answer: {errorCode: 79, generationId: -1, protocolName: "range", memberId: "m7"}}
        - {request: "JoinGroup", version: 5, body: {groupId: "g", sessionTimeoutMs: 10000, rebalanceTimeoutMs: 300000, memberId: "", protocolType: "consumer"}, answer: {errorCode: 79, generationId: -1, protocolName: "range", memberId: "m8"}}
        - {request: "JoinGroup", version: 5, body: {groupId: "g", sessionTimeoutMs: 10000, rebalanceTimeoutMs: 300000, memberId: "", protocolType: "consumer"}, answer: {errorCode: 79, generationId: -1, protocolName: "range", memberId: "m9"}}
        - {request: "JoinGroup", version: 5, body: {groupId: "g", sessionTimeoutMs: 10000, rebalanceTimeoutMs: 300000, memberId: "", protocolType: "consumer"}, answer: {errorCode: 79, generationId: -1, protocolName: "range", memberId: "m10"}}
        - {request: "JoinGroup", version: 5, body: {groupId: "g", sessionTimeoutMs: 10000, rebalanceTimeoutMs: 300000, memberId: "", protocolType: "consumer"}, answer: {errorCode: 79, generationId: -1, protocolName: "range", memberId: "m11"}}
        - {request: "JoinGroup", version: 5, body: {groupId: "g", sessionTimeoutMs: 10000, rebalanceTimeoutMs: 300000, memberId: "", protocolType: "consumer"}, answer: {errorCode: 79, generationId: -1, protocolName: "range", memberId: "m12"}}
        - {request: "JoinGroup", version: 5, body: {groupId: "g", sessionTimeoutMs: 10000, rebalanceTimeoutMs: 300000, memberId: "", protocolType: "consumer"}, answer: {errorCode: 79, generationId: -1, protocolName: "range", memberId: "m13"}}
        - {request: "JoinGroup", version: 5, body: {groupId: "g", sessionTimeoutMs: 10000, rebalanceTimeoutMs: 300000, memberId: "", protocolType: "consumer"}, answer: {errorCode: 79, generationId: -1, protocolName: "range", memberId: "m14"}}
        - {request: "JoinGroup", version: 5, body: {groupId: "g", sessionTimeoutMs: 10000, rebalanceTimeoutMs: 300000, memberId: "", protocolType: "consumer"}, answer: {errorCode: 79, generationId: -1, protocolName: "range", memberId: "m15"}}
        - {request: "JoinGroup", version: 5, body: {groupId: "g", sessionTimeoutMs: 10000, rebalanceTimeoutMs: 300000, memberId: "", protocolType: "consumer"}, answer: {errorCode: 79, generationId: -1, protocolName: "range", memberId: "m16"}}
        - {request: "JoinGroup", version: 5, body: {groupId: "g", sessionTimeoutMs: 10000, rebalanceTimeoutMs: 300000, memberId: "", protocolType: "consumer"}, answer: {errorCode: 79, generationId: -1, protocolName: "range", memberId: "m17"}}
        - {request: "JoinGroup", version: 5, body: {groupId: "g", sessionTimeoutMs: 10000, rebalanceTimeoutMs: 300000, memberId: "", protocolType: "consumer"}, answer: {errorCode: 79, generationId: -1, protocolName: "range", memberId: "m18"}}
        - {request: "JoinGroup", version: 5, body: {groupId: "g", sessionTimeoutMs: 10000, rebalanceTimeoutMs: 300000, memberId: "", protocolType: "consumer"}, answer: {errorCode: 79, generationId: -1, protocolName: "range", memberId: "m19"}}
        - {request: "JoinGroup", version: 5, body: {groupId: "g", sessionTimeoutMs: 10000, rebalanceTimeoutMs: 300000, memberId: "", protocolType: "consumer"}, answer: {errorCode: 79, generationId: -1, protocolName: "range", memberId: "m20"}}
message: "g: 10.0.0.1:50000 ignores the member id that it was given (20 times)."
count: 20
