hit:
  connections:
    - steps:
        - {request: Metadata, version: 9, body: {}, answer: {}}
      server: '10.0.0.9:9093'
    - steps:
        - {bytes: {text: "GET / HTTP/1.1\r\n\r\n"}}
        - {bytes: {text: "HTTP/1.1 400 x\r\n\r\n"}, from: server}
      server: '10.0.0.9:9093'
