# SPDX-License-Identifier: MIT
# Reads and writes bytes, numbers and text.
kparse_unit(wire base/wire kparse kparse_protocol)
kparse_unit(support base/support kparse)
set_target_properties(kparse_support PROPERTIES UNITY_BUILD OFF)  # A program links only those that it calls.
if(KPARSE_HAS_ISAL)
  target_link_libraries(kparse_wire PRIVATE PkgConfig::ISAL)
  target_compile_definitions(kparse_wire PRIVATE KPARSE_HAS_ISAL)
endif()
