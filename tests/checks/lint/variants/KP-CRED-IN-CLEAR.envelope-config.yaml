# SPDX-License-Identifier: MIT
# A broker forwards the request to the controller (KIP-590).
hit:
  steps:
    - {request: Envelope, version: 0, body: {requestData: {hex: "002c0001000000010001610002040231021173736c2e6b65792e70617373776f72640007736573616d6500000000"}, clientHostAddress: {hex: "7f000001"}}, answer: {responseData: {hex: "0000000100"}}}
miss:
  steps:
    - {request: Envelope, version: 0, body: {requestData: {hex: "002c000100000001000161000204023102096c6f672e646972730007736573616d6500000000"}, clientHostAddress: {hex: "7f000001"}}, answer: {responseData: {hex: "0000000100"}}}
message: "IncrementalAlterConfigs inside an Envelope carries a secret in cleartext (ssl.key.password)."
