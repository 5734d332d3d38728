# 60 and a length that fits, whatever follows; and one whose length doesn't fit is no token.
hit:
  server: 10.0.0.2:9092
  clientId: t1
  closedBy: server
  client: 10.0.0.1:50000
  steps:
    - {request: ApiVersions, version: 3, body: {clientSoftwareName: t, clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, maxVersion: 12}, {apiKey: 1, minVersion: 0, maxVersion: 12}, {apiKey: 2, maxVersion: 9}, {apiKey: 3, maxVersion: 12}, {apiKey: 10, maxVersion: 4}, {apiKey: 11, maxVersion: 9}, {apiKey: 12, maxVersion: 4}, {apiKey: 14, maxVersion: 5}, {apiKey: 18, maxVersion: 4}]}}
    - {frame: "6082000d01010101010101010101010101"}
message: "10.0.0.1:50000 (\"t1\") sends a GSSAPI token without SaslHandshake (read as an API key: 24706)."
count: 1
