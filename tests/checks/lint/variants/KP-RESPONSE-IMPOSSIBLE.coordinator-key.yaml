hit:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: FindCoordinator, version: 4, body: {coordinatorKeys: [g]}, answer: {coordinators: [{key: "", nodeId: 1, host: b1, port: 9092, errorCode: 0}]}}
miss:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: FindCoordinator, version: 4, body: {coordinatorKeys: [g]}, answer: {coordinators: [{key: "g", nodeId: 1, host: b1, port: 9092, errorCode: 0}]}}
message: 'The FindCoordinator v4 response from 10.0.0.2:9092 lacks the requested key "g", and has "" instead.'
