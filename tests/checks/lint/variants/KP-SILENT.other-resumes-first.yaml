hit:
  clientId: "t1"
  connections:
    - steps:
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
    - steps:
        - {request: "Metadata", version: 12, body: {topics: [{name: "o"}]}, answer: {topics: [{name: "o", topicId: "AAAAAAAAAAAAAAAAAAAABw"}]}}
        - {request: "Metadata", version: 12, body: {topics: [{name: "o"}]}, answer: {topics: [{name: "o", topicId: "AAAAAAAAAAAAAAAAAAAABw"}]}, at: "199.9s"}
also: [KP-RESPONSE-IMPOSSIBLE]
