# SPDX-License-Identifier: MIT
kparse_layer(wire
  SOURCES convert.cpp cpu.cpp crc.cpp error.cpp json_scan.cpp text_file.cpp tls_info.cpp varint.cpp writer.cpp
  LIBRARIES PkgConfig::ISAL
)
