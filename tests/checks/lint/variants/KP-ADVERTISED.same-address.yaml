# SPDX-License-Identifier: MIT
hit:
  steps:
    - {request: Metadata, version: 4, answer: {brokers: [{nodeId: 1, host: kafka, port: 9092}, {nodeId: 2, host: kafka, port: 9092}]}}
miss:
  steps:
    - {request: Metadata, version: 4, answer: {brokers: [{nodeId: 1, host: kafka, port: 9092}, {nodeId: 2, host: kafka, port: 9093}]}}
    - {request: Metadata, version: 4, answer: {brokers: [{nodeId: 3, host: kafka, port: 9092}]}}
message: "10.0.0.9:9092 advertises brokers 1 and 2 at the same address, kafka:9092."
