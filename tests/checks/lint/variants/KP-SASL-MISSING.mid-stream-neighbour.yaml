hit:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - closedBy: "server"
      steps:
        - {"request": "ApiVersions", "version": 3, "body": {"clientSoftwareName": "t", "clientSoftwareVersion": "1"}, "answer": {"apiKeys": [{"apiKey": 0, "minVersion": 0, "maxVersion": 12}, {"apiKey": 1, "minVersion": 0, "maxVersion": 12}, {"apiKey": 2, "minVersion": 0, "maxVersion": 12}, {"apiKey": 3, "minVersion": 0, "maxVersion": 12}, {"apiKey": 10, "minVersion": 0, "maxVersion": 12}, {"apiKey": 11, "minVersion": 0, "maxVersion": 12}, {"apiKey": 12, "minVersion": 0, "maxVersion": 12}, {"apiKey": 14, "minVersion": 0, "maxVersion": 12}, {"apiKey": 17, "minVersion": 0, "maxVersion": 12}, {"apiKey": 18, "minVersion": 0, "maxVersion": 12}, {"apiKey": 19, "minVersion": 0, "maxVersion": 12}, {"apiKey": 36, "minVersion": 0, "maxVersion": 12}]}}
        - {"request": "Metadata", "version": 4, "body": {}}
    - closedBy: "server"
      steps:
        - {"request": "ApiVersions", "version": 3, "body": {"clientSoftwareName": "t", "clientSoftwareVersion": "1"}, "answer": {"apiKeys": [{"apiKey": 0, "minVersion": 0, "maxVersion": 12}, {"apiKey": 1, "minVersion": 0, "maxVersion": 12}, {"apiKey": 2, "minVersion": 0, "maxVersion": 12}, {"apiKey": 3, "minVersion": 0, "maxVersion": 12}, {"apiKey": 10, "minVersion": 0, "maxVersion": 12}, {"apiKey": 11, "minVersion": 0, "maxVersion": 12}, {"apiKey": 12, "minVersion": 0, "maxVersion": 12}, {"apiKey": 14, "minVersion": 0, "maxVersion": 12}, {"apiKey": 17, "minVersion": 0, "maxVersion": 12}, {"apiKey": 18, "minVersion": 0, "maxVersion": 12}, {"apiKey": 19, "minVersion": 0, "maxVersion": 12}, {"apiKey": 36, "minVersion": 0, "maxVersion": 12}]}}
        - {"request": "Metadata", "version": 4, "body": {}}
    - handshake: false
      close: "open"
      client: "10.0.0.7:40000"
      steps:
        - {"request": "Metadata", "version": 4, "body": {}, "answer": {}}
        - {"request": "Metadata", "version": 4, "body": {}, "answer": {}}
        - {"request": "Metadata", "version": 4, "body": {}, "answer": {}}
miss:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - closedBy: "server"
      steps:
        - {"request": "ApiVersions", "version": 3, "body": {"clientSoftwareName": "t", "clientSoftwareVersion": "1"}, "answer": {"apiKeys": [{"apiKey": 0, "minVersion": 0, "maxVersion": 12}, {"apiKey": 1, "minVersion": 0, "maxVersion": 12}, {"apiKey": 2, "minVersion": 0, "maxVersion": 12}, {"apiKey": 3, "minVersion": 0, "maxVersion": 12}, {"apiKey": 10, "minVersion": 0, "maxVersion": 12}, {"apiKey": 11, "minVersion": 0, "maxVersion": 12}, {"apiKey": 12, "minVersion": 0, "maxVersion": 12}, {"apiKey": 14, "minVersion": 0, "maxVersion": 12}, {"apiKey": 17, "minVersion": 0, "maxVersion": 12}, {"apiKey": 18, "minVersion": 0, "maxVersion": 12}, {"apiKey": 19, "minVersion": 0, "maxVersion": 12}, {"apiKey": 36, "minVersion": 0, "maxVersion": 12}]}}
        - {"request": "Metadata", "version": 4, "body": {}}
    - handshake: false
      close: "open"
      client: "10.0.0.7:40000"
      steps:
        - {"request": "Metadata", "version": 4, "body": {}, "answer": {}}
        - {"request": "Metadata", "version": 4, "body": {}, "answer": {}}
        - {"request": "Metadata", "version": 4, "body": {}, "answer": {}}
also: [KP-NO-RESPONSE]
