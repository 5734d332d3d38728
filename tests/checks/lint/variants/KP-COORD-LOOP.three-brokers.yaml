hit:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - server: "10.0.0.2:9092"
      steps:
        - {request: FindCoordinator, version: 2, at: 1s, body: {key: g}, answer: {errorCode: 15}}
        - {request: FindCoordinator, version: 2, at: 4s, body: {key: g}, answer: {errorCode: 15}}
        - {request: FindCoordinator, version: 2, at: 7s, body: {key: g}, answer: {errorCode: 15}}
        - {request: FindCoordinator, version: 2, at: 10s, body: {key: g}, answer: {errorCode: 15}}
    - server: "10.0.0.3:9092"
      steps:
        - {request: FindCoordinator, version: 2, at: 2s, body: {key: g}, answer: {errorCode: 15}}
        - {request: FindCoordinator, version: 2, at: 5s, body: {key: g}, answer: {errorCode: 15}}
        - {request: FindCoordinator, version: 2, at: 8s, body: {key: g}, answer: {errorCode: 15}}
        - {request: FindCoordinator, version: 2, at: 11s, body: {key: g}, answer: {errorCode: 15}}
    - server: "10.0.0.4:9092"
      steps:
        - {request: FindCoordinator, version: 2, at: 3s, body: {key: g}, answer: {errorCode: 15}}
        - {request: FindCoordinator, version: 2, at: 6s, body: {key: g}, answer: {errorCode: 15}}
        - {request: FindCoordinator, version: 2, at: 9s, body: {key: g}, answer: {errorCode: 15}}
        - {request: FindCoordinator, version: 2, at: 12s, body: {key: g}, answer: {errorCode: 15}}
message: "g: no coordinator after 12 attempts (FindCoordinator returns COORDINATOR_NOT_AVAILABLE (15))."
count: 12
