# SPDX-License-Identifier: MIT
# A broker forwards the request to the controller (KIP-590).
hit:
  steps:
    - {request: Envelope, version: 0, body: {requestData: {hex: "00270002000000010001610007736573616d65000000000000000000"}, clientHostAddress: {hex: "7f000001"}}, answer: {responseData: {hex: "0000000100"}}}
