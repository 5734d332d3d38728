clientId: app
connections:
  - steps:
      - {request: ApiVersions, version: 0, body: {}, answer: {apiKeys: [{apiKey: 0, minVersion: 0, maxVersion: 11}, {apiKey: 1, minVersion: 0, maxVersion: 17}, {apiKey: 2, minVersion: 0, maxVersion: 9}, {apiKey: 3, minVersion: 0, maxVersion: 12}, {apiKey: 18, minVersion: 0, maxVersion: 4}]}}
      - {request: Produce, version: 11, body: {acks: 1}, answer: {}}
    client: '10.0.0.1:5000'
    begin: 0s
  - steps:
      - {request: Produce, version: 11, body: {acks: 1}, answer: {}}
    client: '10.0.0.2:5000'
    begin: 1s
