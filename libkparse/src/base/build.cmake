# SPDX-License-Identifier: MIT
# Reads and writes bytes, numbers and text.
kparse_unit(wire base kparse kparse_protocol)
if(KPARSE_HAS_ISAL)
  target_link_libraries(kparse_wire PRIVATE PkgConfig::ISAL)
  target_compile_definitions(kparse_wire PRIVATE KPARSE_HAS_ISAL)
endif()
