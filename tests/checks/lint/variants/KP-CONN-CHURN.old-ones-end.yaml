miss:
  clientId: t1
  connections:
    - handshake: false
      closedBy: server
      steps:
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m}, answer: {errorCode: 0}, pause: 3s}
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m}, answer: {errorCode: 0}, pause: 3s}
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m}, answer: {errorCode: 0}, pause: 3s}
    - handshake: false
      closedBy: server
      steps:
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m}, answer: {errorCode: 0}, pause: 3s}
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m}, answer: {errorCode: 0}, pause: 3s}
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m}, answer: {errorCode: 0}, pause: 3s}
    - handshake: false
      closedBy: server
      steps:
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m}, answer: {errorCode: 0}, pause: 3s}
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m}, answer: {errorCode: 0}, pause: 3s}
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m}, answer: {errorCode: 0}, pause: 3s}
options: {KP-CONN-CHURN.churn-per-minute: 2}
