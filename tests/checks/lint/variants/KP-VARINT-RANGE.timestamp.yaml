# A timestamp delta of ten bytes whose last has more than the one bit that is left; with one it is legal.
hit:
  server: 10.0.0.2:9092
  clientId: t1
  client: 10.0.0.1:50000
  steps:
    - {request: ApiVersions, version: 3, body: {clientSoftwareName: t, clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, maxVersion: 12}, {apiKey: 1, minVersion: 0, maxVersion: 12}, {apiKey: 2, maxVersion: 9}, {apiKey: 3, maxVersion: 12}, {apiKey: 10, maxVersion: 4}, {apiKey: 11, maxVersion: 9}, {apiKey: 12, maxVersion: 4}, {apiKey: 14, maxVersion: 5}, {apiKey: 18, maxVersion: 4}]}}
    - {frame: "000000070000000100027431ffffffff000075300000000100066f7264657273000000010000000000000051000000000000000000000045ffffffff02989733df0000000000000000018bcfe568000000018bcfe56800ffffffffffffffffffffffffffff000000012600ffffffffffffffffff0200046b3104763100"}
    - {frame: "000000010000000100066f726465727300000001000000000057ffffffffffffffffffffffffffffffffffffffffffffffff00000000", from: server}
miss:
  server: 10.0.0.2:9092
  clientId: t1
  client: 10.0.0.1:50000
  steps:
    - {request: ApiVersions, version: 3, body: {clientSoftwareName: t, clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, maxVersion: 12}, {apiKey: 1, minVersion: 0, maxVersion: 12}, {apiKey: 2, maxVersion: 9}, {apiKey: 3, maxVersion: 12}, {apiKey: 10, maxVersion: 4}, {apiKey: 11, maxVersion: 9}, {apiKey: 12, maxVersion: 4}, {apiKey: 14, maxVersion: 5}, {apiKey: 18, maxVersion: 4}]}}
    - {frame: "0001000b0000000100027431ffffffff000001f400000001032000000000000000ffffffff0000000100066f72646572730000000100000000ffffffff0000000000000000ffffffffffffffff00100000000000000000"}
    - {frame: "00000001000000000000000000000000000100066f72646572730000000100000000000000000000000000640000000000000064000000000000000000000000ffffffff00000051000000000000000000000045ffffffff0281383ff60000000000000000018bcfe568000000018bcfe56800ffffffffffffffffffffffffffff000000012600ffffffffffffffffff0100046b3104763100", from: server}
also: [KP-ERR-REFUSED, KP-BATCH-MAXTS]
message: >-
  The varint for a record's timestamp delta is too large for its type: ff ff ff ff ff ff ff ff ff 02. The broker
  responded with INVALID_RECORD (87).
count: 1
