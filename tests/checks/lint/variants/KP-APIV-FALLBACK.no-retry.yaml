# SPDX-License-Identifier: MIT
# The retry may come on another connection, or after the capture.
hit:
  steps:
    - {request: ApiVersions, version: 4, body: {clientSoftwareName: c, clientSoftwareVersion: "1"}, answerVersion: 0, answer: {errorCode: 35, apiKeys: [{apiKey: 18, maxVersion: 3}]}}
message: "10.0.0.9:9092 does not support ApiVersions v4; no retry was captured on this connection."
