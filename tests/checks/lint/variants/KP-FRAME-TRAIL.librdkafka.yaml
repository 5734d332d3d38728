# SPDX-License-Identifier: MIT
# librdkafka#5049: a four-byte array length in a request for all topics.
hit:
  steps:
    - {frame: 0003 000d 00000001 0007 72646b61666b61 00 00000000 01 00 00}
severity: info
message: "Metadata v13 has 3 bytes left over after its last field: 01 00 00, as librdkafka sends when it asks for all topics."
