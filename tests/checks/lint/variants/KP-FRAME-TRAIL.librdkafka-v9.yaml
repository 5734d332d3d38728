# SPDX-License-Identifier: MIT
# Version 9 has one more flag.
hit:
  steps:
    - {frame: 0003 0009 00000001 0007 72646b61666b61 00 00000000 00 00 00 00}
severity: info
