miss:
  clientId: t1
  lose: [2, 5, 8, 11, 12, 15, 16, 19, 20, 23, 24, 27, 28, 31, 32, 35, 36, 39, 40, 43, 44, 47, 48, 51, 52, 55, 56, 59, 60, 63, 64, 67, 68, 71, 72, 75, 78, 79, 82, 85, 86, 89]  # the server's
  connections:
    - begin: 0s
      steps:
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m}, answer: {errorCode: 0}, pause: 3s}
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m}, answer: {errorCode: 0}, pause: 3s}
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m}, answer: {errorCode: 0}, pause: 3s}
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m}, answer: {errorCode: 0}, pause: 3s}
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m}, answer: {errorCode: 0}, pause: 3s}
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m}, answer: {errorCode: 0}, pause: 3s}
    - begin: 1s
      steps:
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m}, answer: {errorCode: 0}, pause: 3s}
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m}, answer: {errorCode: 0}, pause: 3s}
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m}, answer: {errorCode: 0}, pause: 3s}
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m}, answer: {errorCode: 0}, pause: 3s}
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m}, answer: {errorCode: 0}, pause: 3s}
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m}, answer: {errorCode: 0}, pause: 3s}
    - begin: 2s
      steps:
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m}, answer: {errorCode: 0}, pause: 3s}
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m}, answer: {errorCode: 0}, pause: 3s}
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m}, answer: {errorCode: 0}, pause: 3s}
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m}, answer: {errorCode: 0}, pause: 3s}
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m}, answer: {errorCode: 0}, pause: 3s}
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m}, answer: {errorCode: 0}, pause: 3s}
options: {KP-CONN-CHURN.churn-per-minute: 2}
