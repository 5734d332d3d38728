miss:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - handshake: false
      close: "open"
      steps:
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
    - handshake: false
      close: "open"
      steps:
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
    - handshake: false
      close: "open"
      steps:
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
    - handshake: false
      close: "open"
      steps:
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
    - handshake: false
      close: "open"
      steps:
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
    - handshake: false
      close: "open"
      steps:
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
    - handshake: false
      close: "open"
      steps:
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
    - handshake: false
      close: "open"
      steps:
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
    - handshake: false
      close: "open"
      steps:
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
    - handshake: false
      close: "open"
      steps:
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
    - handshake: false
      close: "open"
      steps:
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
    - handshake: false
      close: "open"
      steps:
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
    - handshake: false
      close: "open"
      steps:
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
    - handshake: false
      close: "open"
      steps:
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
    - handshake: false
      close: "open"
      steps:
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
    - handshake: false
      close: "open"
      steps:
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
    - handshake: false
      close: "open"
      steps:
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
    - handshake: false
      close: "open"
      steps:
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
    - handshake: false
      close: "open"
      steps:
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
    - handshake: false
      close: "open"
      steps:
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
    - handshake: false
      close: "open"
      steps:
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
    - handshake: false
      close: "open"
      steps:
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
    - handshake: false
      close: "open"
      steps:
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
    - handshake: false
      close: "open"
      steps:
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
    - handshake: false
      close: "open"
      steps:
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
        - {request: "Heartbeat", version: 3, body: {groupId: "g", generationId: 1, memberId: "m"}, pause: "3s", answer: {errorCode: 0}}
