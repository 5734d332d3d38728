# A length of 30 in place of 71: what is left of that batch is no second one.
hit:
  server: 10.0.0.2:9092
  clientId: t1
  client: 10.0.0.1:50000
  steps:
    - {request: ApiVersions, version: 3, body: {clientSoftwareName: t, clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, maxVersion: 12}, {apiKey: 1, minVersion: 0, maxVersion: 12}, {apiKey: 2, maxVersion: 9}, {apiKey: 3, maxVersion: 12}, {apiKey: 10, maxVersion: 4}, {apiKey: 11, maxVersion: 9}, {apiKey: 12, maxVersion: 4}, {apiKey: 14, maxVersion: 5}, {apiKey: 18, maxVersion: 4}]}}
    - {frame: "000000070000000100027431ffffffff000075300000000100066f726465727300000001000000000000005300000000000000000000001effffffff02d97c4a650000000000010000018bcfe568000000018bcfe56800ffffffffffffffffffffffffffff0000000214000000046b300476300014000002046b3104763100"}
    - {frame: "000000010000000100066f726465727300000001000000000057ffffffffffffffffffffffffffffffffffffffffffffffff00000000", from: server}
miss:
  server: 10.0.0.2:9092
  clientId: t1
  client: 10.0.0.1:50000
  steps:
    - {request: ApiVersions, version: 3, body: {clientSoftwareName: t, clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, maxVersion: 12}, {apiKey: 1, minVersion: 0, maxVersion: 12}, {apiKey: 2, maxVersion: 9}, {apiKey: 3, maxVersion: 12}, {apiKey: 10, maxVersion: 4}, {apiKey: 11, maxVersion: 9}, {apiKey: 12, maxVersion: 4}, {apiKey: 14, maxVersion: 5}, {apiKey: 18, maxVersion: 4}]}}
    - {frame: "000000070000000100027431ffffffff000075300000000100066f7264657273000000010000000000000053000000000000000000000047ffffffff02d97c4a650000000000010000018bcfe568000000018bcfe56800ffffffffffffffffffffffffffff0000000214000000046b300476300014000002046b3104763100"}
    - {frame: "000000010000000100066f7264657273000000010000000000000000000000000000ffffffffffffffff000000000000000000000000", from: server}
also: [KP-ERR-REFUSED, KP-PRODUCE-MULTI]
message: >-
  Batch at orders-0: batches[0].batchLength says 30 bytes, but its content has 71. The broker responded with
  INVALID_RECORD (87).
count: 1
