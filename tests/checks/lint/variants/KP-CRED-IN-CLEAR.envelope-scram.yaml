# SPDX-License-Identifier: MIT
# A broker forwards the request to the controller (KIP-590).
hit:
  steps:
    - {request: Envelope, version: 0, body: {requestData: {hex: "003300000000000100016100010206616c69636501000010000573616c7407736573616d650000"}, clientHostAddress: {hex: "7f000001"}}, answer: {responseData: {hex: "0000000100"}}}
