# The length of a record's key, whose fifth byte has bits that 32 don't hold; readers drop them.
hit:
  server: 10.0.0.2:9092
  clientId: t1
  client: 10.0.0.1:50000
  steps:
    - {request: ApiVersions, version: 3, body: {clientSoftwareName: t, clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, maxVersion: 12}, {apiKey: 1, minVersion: 0, maxVersion: 12}, {apiKey: 2, maxVersion: 9}, {apiKey: 3, maxVersion: 12}, {apiKey: 10, maxVersion: 4}, {apiKey: 11, maxVersion: 9}, {apiKey: 12, maxVersion: 4}, {apiKey: 14, maxVersion: 5}, {apiKey: 18, maxVersion: 4}]}}
    - {frame: "000000070000000100027431ffffffff000075300000000100066f726465727300000001000000000000004c000000000000000000000040ffffffff02e216ceb90000000000000000018bcfe568000000018bcfe56800ffffffffffffffffffffffffffff000000011c00000084808080106b3104763100"}
    - {frame: "000000010000000100066f7264657273000000010000000000000000000000000000ffffffffffffffff000000000000000000000000", from: server}
miss:
  server: 10.0.0.2:9092
  clientId: t1
  client: 10.0.0.1:50000
  steps:
    - {request: ApiVersions, version: 3, body: {clientSoftwareName: t, clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, maxVersion: 12}, {apiKey: 1, minVersion: 0, maxVersion: 12}, {apiKey: 2, maxVersion: 9}, {apiKey: 3, maxVersion: 12}, {apiKey: 10, maxVersion: 4}, {apiKey: 11, maxVersion: 9}, {apiKey: 12, maxVersion: 4}, {apiKey: 14, maxVersion: 5}, {apiKey: 18, maxVersion: 4}]}}
    - {frame: "000000070000000100027431ffffffff000075300000000100066f726465727300000001000000000000004800000000000000000000003cffffffff026ba48e850000000000000000018bcfe568000000018bcfe56800ffffffffffffffffffffffffffff0000000114000000046b3104763100"}
    - {frame: "000000010000000100066f7264657273000000010000000000000000000000000000ffffffffffffffff000000000000000000000000", from: server}
message: >-
  The varint for a record's key length is too large for its type: 84 80 80 80 10. The broker stored it. Java's
  consumer reads it.
count: 1
