hit:
  clientId: "t1"
  connections:
    - steps:
        - {request: "Metadata", version: 12, body: {topics: [{name: "o"}]}, answer: {topics: [{name: "o", topicId: "AAAAAAAAAAAAAAAAAAAABw"}]}, clientId: "boot"}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, answer: {errorCode: 0}, pause: "3s"}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, answer: {errorCode: 0}, pause: "3s"}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, answer: {errorCode: 0}, pause: "3s"}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, answer: {errorCode: 0}, pause: "3s"}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, answer: {errorCode: 0}, pause: "3s"}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, answer: {errorCode: 0}, pause: "3s"}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, answer: {errorCode: 0}, pause: "3s"}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, answer: {errorCode: 0}, pause: "3s"}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, answer: {errorCode: 0}, pause: "3s"}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, answer: {errorCode: 0}, pause: "3s"}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, answer: {errorCode: 0}, pause: "3s"}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, answer: {errorCode: 0}, pause: "3s"}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, answer: {errorCode: 0}, at: "200s"}
also: [KP-RESPONSE-IMPOSSIBLE]
