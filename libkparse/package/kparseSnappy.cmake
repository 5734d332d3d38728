# SPDX-License-Identifier: MIT
# Defines PkgConfig::SNAPPY, for the build and for the installed package. Only some distributions have a snappy.pc.
pkg_check_modules(SNAPPY QUIET IMPORTED_TARGET snappy)
if(NOT TARGET PkgConfig::SNAPPY)
  find_path(KPARSE_SNAPPY_INCLUDE_DIR snappy.h REQUIRED)
  find_library(KPARSE_SNAPPY_LIBRARY snappy REQUIRED)
  add_library(PkgConfig::SNAPPY INTERFACE IMPORTED)
  set_target_properties(PkgConfig::SNAPPY PROPERTIES
    INTERFACE_INCLUDE_DIRECTORIES ${KPARSE_SNAPPY_INCLUDE_DIR} INTERFACE_LINK_LIBRARIES ${KPARSE_SNAPPY_LIBRARY})
endif()
