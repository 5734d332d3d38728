connections:
  - steps:
      - {request: Metadata, version: 1, body: {}, answer: {}}
    client: '10.0.0.1:5000'
  - steps:
      - {request: Metadata, version: 9, body: {}, answer: {}}
    client: '10.0.0.2:5000'
