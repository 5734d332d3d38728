hit:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: FindCoordinator, version: 2, body: {key: g}, answer: {nodeId: -1, host: "", port: -1}}
miss:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: FindCoordinator, version: 4, body: {coordinatorKeys: [g]}, answer: {coordinators: [{key: "g", nodeId: -1, host: b1, port: -1, errorCode: 15}]}}
    - {request: FindCoordinator, version: 2, body: {key: g}, answer: {errorCode: 15, nodeId: -1, host: "", port: -1}}
message: 'The FindCoordinator v2 response from 10.0.0.2:9092 names broker -1 with port -1, and has no error for it.'
