# SPDX-License-Identifier: MIT
set(crc_library "")
if(KPARSE_HAS_ISAL)
  set(crc_library PkgConfig::ISAL)
endif()
kparse_layer(wire
  SOURCES convert.cpp cpu.cpp crc.cpp error.cpp json_scan.cpp text.cpp text_file.cpp tls_info.cpp utf8.cpp varint.cpp writer.cpp
  USES support
  LIBRARIES ${crc_library}
)
if(KPARSE_HAS_ISAL)
  target_compile_definitions(kparse_wire PRIVATE KPARSE_HAS_ISAL)
endif()
