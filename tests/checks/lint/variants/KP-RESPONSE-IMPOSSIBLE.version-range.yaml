hit:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: ApiVersions, version: 3, body: {clientSoftwareName: t, clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, minVersion: 9, maxVersion: 3}, {apiKey: 18, minVersion: 0, maxVersion: 3}]}}
miss:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: ApiVersions, version: 3, body: {clientSoftwareName: t, clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, minVersion: 9, maxVersion: 9}, {apiKey: 18, minVersion: 0, maxVersion: 3}]}}
message: 'The ApiVersions v3 response from 10.0.0.2:9092 gives Produce minVersion 9 and maxVersion 3.'
