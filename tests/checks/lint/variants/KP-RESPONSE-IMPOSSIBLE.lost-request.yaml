# After a loss, the response may belong to another request.
miss:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {gap: 100}
    - {request: Metadata, version: 12, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: b1, port: 9092}], topics: []}}
