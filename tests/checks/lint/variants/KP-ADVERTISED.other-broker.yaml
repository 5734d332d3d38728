# SPDX-License-Identifier: MIT
# The responding server is not the broker with the wrong address.
hit:
  steps:
    - {request: Metadata, version: 4, answer: {brokers: [{nodeId: 1, host: 10.0.0.9, port: 9092}, {nodeId: 2, host: localhost, port: 9093}]}}
message: "10.0.0.9:9092 advertises localhost:9093 for broker 2: that is the client's own host, but the response came from another one."
