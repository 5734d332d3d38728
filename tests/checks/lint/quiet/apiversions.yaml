# An ApiVersions answer has header version 0 always, and a version that the broker doesn't have is answered in version 0.
miss:
  clientId: billing
  steps:
    - {request: ApiVersions, version: 4, body: {clientSoftwareName: demo, clientSoftwareVersion: '1'}, answerVersion: 0, answer: {errorCode: 35, apiKeys: [{apiKey: 18, maxVersion: 3}]}}
    - {request: ApiVersions, version: 3, body: {clientSoftwareName: demo, clientSoftwareVersion: '1'}, answer: {apiKeys: [{apiKey: 0, maxVersion: 9}, {apiKey: 1, maxVersion: 12}, {apiKey: 3, maxVersion: 12}, {apiKey: 18, maxVersion: 3}]}}
    - {request: Metadata, version: 9, answer: {}}
