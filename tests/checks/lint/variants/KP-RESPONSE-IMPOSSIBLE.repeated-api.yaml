hit:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: ApiVersions, version: 3, body: {clientSoftwareName: t, clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, minVersion: 3, maxVersion: 9}, {apiKey: 18, minVersion: 0, maxVersion: 3}, {apiKey: 0, minVersion: 3, maxVersion: 8}]}}
message: 'The ApiVersions v3 response from 10.0.0.2:9092 lists Produce more than once.'
