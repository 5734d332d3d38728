# SPDX-License-Identifier: MIT
# Three other bytes are not the habit of librdkafka.
hit:
  steps:
    - {frame: 0003 000d 00000001 0007 72646b61666b61 00 01 01 00 00 010000}
severity: warning
