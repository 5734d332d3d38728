# A record header's name; its value may be anything.
hit:
  server: 10.0.0.2:9092
  clientId: t1
  client: 10.0.0.1:50000
  steps:
    - {request: ApiVersions, version: 3, body: {clientSoftwareName: t, clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, maxVersion: 12}, {apiKey: 1, minVersion: 0, maxVersion: 12}, {apiKey: 2, maxVersion: 9}, {apiKey: 3, maxVersion: 12}, {apiKey: 10, maxVersion: 4}, {apiKey: 11, maxVersion: 9}, {apiKey: 12, maxVersion: 4}, {apiKey: 14, maxVersion: 5}, {apiKey: 18, maxVersion: 4}]}}
    - {frame: "000000070000000100027431ffffffff000075300000000100066f726465727300000001000000000000004d000000000000000000000041ffffffff0279bc988e0000000000000000018bcfe568000000018bcfe56800ffffffffffffffffffffffffffff000000011e000000046b30047630020468ff0278"}
    - {frame: "000000010000000100066f7264657273000000010000000000000000000000000000ffffffffffffffff000000000000000000000000", from: server}
miss:
  server: 10.0.0.2:9092
  clientId: t1
  client: 10.0.0.1:50000
  steps:
    - {request: ApiVersions, version: 3, body: {clientSoftwareName: t, clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, maxVersion: 12}, {apiKey: 1, minVersion: 0, maxVersion: 12}, {apiKey: 2, maxVersion: 9}, {apiKey: 3, maxVersion: 12}, {apiKey: 10, maxVersion: 4}, {apiKey: 11, maxVersion: 9}, {apiKey: 12, maxVersion: 4}, {apiKey: 14, maxVersion: 5}, {apiKey: 18, maxVersion: 4}]}}
    - {frame: "000000070000000100027431ffffffff000075300000000100066f726465727300000001000000000000004c000000000000000000000040ffffffff029eaaf2780000000000000000018bcfe568000000018bcfe56800ffffffffffffffffffffffffffff000000011c000000046b3004763002026802ff"}
    - {frame: "000000010000000100066f7264657273000000010000000000000000000000000000ffffffffffffffff000000000000000000000000", from: server}
message: "Produce v7: a record header name is not valid UTF-8: 68 ff."
count: 1
