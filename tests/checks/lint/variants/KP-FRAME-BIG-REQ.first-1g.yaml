hit:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - closedBy: "server"
      steps:
        - {frame: "0000 0009 00000001 0002 7431 00 00 ffff 00007530 02 026f 02 00000000", size: 1073741824}
message: "The Produce request of 1073741824 bytes from 10.0.0.1:50000 to 10.0.0.2:9092 exceeds the assumed socket.request.max.bytes (104857600) and got no response: the connection was closed from the server's address."
count: 1
