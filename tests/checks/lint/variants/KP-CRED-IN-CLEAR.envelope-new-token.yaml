# SPDX-License-Identifier: MIT
# The secret is in the response that the controller returns (KIP-590).
hit:
  steps:
    - {request: Envelope, version: 0, body: {requestData: {hex: "00260002000000010001610001000000000000000000"}, clientHostAddress: {hex: "7f000001"}}, answer: {responseData: {hex: "00000001000000055573657206616c69636500000000000000000000000000000000000000000000000003696407736573616d650000000000"}}}
miss:
  steps:
    - {request: Envelope, version: 0, body: {requestData: {hex: "00260002000000010001610001000000000000000000"}, clientHostAddress: {hex: "7f000001"}}, answer: {responseData: {hex: "00000001000000055573657206616c696365000000000000000000000000000000000000000000000000036964010000000000"}}}
