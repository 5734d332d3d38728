# kparse does not know Metadata v40, but the server offers it.
miss:
  closedBy: server
  steps:
    - {request: ApiVersions, version: 0, answer: {apiKeys: [{apiKey: 3, minVersion: 0, maxVersion: 40}]}}
    - {bytes: 0000000b 0003 0028 00000001 ffff 00}
also: [KP-NO-RESPONSE]
