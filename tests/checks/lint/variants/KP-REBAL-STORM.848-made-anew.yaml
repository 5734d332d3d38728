hit:
  clientId: "t1"
  connections:
    - steps:
        - {request: "ConsumerGroupHeartbeat", version: 1, body: {groupId: "g", memberId: "m", memberEpoch: 50}, answer: {errorCode: 0, memberId: "m", memberEpoch: 50, heartbeatIntervalMs: 5000}}
        - {request: "ConsumerGroupHeartbeat", version: 1, body: {groupId: "g", memberId: "m", memberEpoch: -1}, answer: {errorCode: 0, memberId: "m", memberEpoch: -1, heartbeatIntervalMs: 5000}}
        - {request: "DeleteGroups", version: 2, body: {groupsNames: ["g"]}, answer: {results: [{groupId: "g"}]}}
        - {request: "ConsumerGroupHeartbeat", version: 1, body: {groupId: "g", memberId: "n", memberEpoch: 0}, answer: {errorCode: 0, memberId: "n", memberEpoch: 1, heartbeatIntervalMs: 5000}, pause: "40s"}
        - {request: "ConsumerGroupHeartbeat", version: 1, body: {groupId: "g", memberId: "n", memberEpoch: 1}, answer: {errorCode: 0, memberId: "n", memberEpoch: 2, heartbeatIntervalMs: 5000}, pause: "5s"}
        - {request: "ConsumerGroupHeartbeat", version: 1, body: {groupId: "g", memberId: "n", memberEpoch: 2}, answer: {errorCode: 0, memberId: "n", memberEpoch: 3, heartbeatIntervalMs: 5000}, pause: "5s"}
        - {request: "ConsumerGroupHeartbeat", version: 1, body: {groupId: "g", memberId: "n", memberEpoch: 3}, answer: {errorCode: 0, memberId: "n", memberEpoch: 4, heartbeatIntervalMs: 5000}, pause: "5s"}
        - {request: "ConsumerGroupHeartbeat", version: 1, body: {groupId: "g", memberId: "n", memberEpoch: 4}, answer: {errorCode: 0, memberId: "n", memberEpoch: 5, heartbeatIntervalMs: 5000}, pause: "5s"}
        - {request: "ConsumerGroupHeartbeat", version: 1, body: {groupId: "g", memberId: "n", memberEpoch: 5}, answer: {errorCode: 0, memberId: "n", memberEpoch: 6, heartbeatIntervalMs: 5000}, pause: "5s"}
        - {request: "ConsumerGroupHeartbeat", version: 1, body: {groupId: "g", memberId: "n", memberEpoch: 6}, answer: {errorCode: 0, memberId: "n", memberEpoch: 7, heartbeatIntervalMs: 5000}, pause: "5s"}
        - {request: "ConsumerGroupHeartbeat", version: 1, body: {groupId: "g", memberId: "n", memberEpoch: 7}, answer: {errorCode: 0, memberId: "n", memberEpoch: 8, heartbeatIntervalMs: 5000}, pause: "5s"}
        - {request: "ConsumerGroupHeartbeat", version: 1, body: {groupId: "g", memberId: "n", memberEpoch: 8}, answer: {errorCode: 0, memberId: "n", memberEpoch: 9, heartbeatIntervalMs: 5000}, pause: "5s"}
