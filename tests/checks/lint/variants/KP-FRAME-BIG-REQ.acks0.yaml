hit:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - closedBy: "server"
      steps:
        - {request: Metadata, version: 4, at: 10ms, body: {topics: [{name: o}]}, answer: {topics: [{name: o, errorCode: 0}]}}
        - {frame: "0000 0009 00000001 0002 7431 00 00 0000 00007530 02 026f 02 00000000", size: 209715200}
message: "The Produce request of 209715200 bytes from 10.0.0.1:50000 to 10.0.0.2:9092 exceeds the assumed socket.request.max.bytes (104857600) and got no response: the connection was closed from the server's address."
count: 1
also: [KP-RESPONSE-IMPOSSIBLE]
