# SPDX-License-Identifier: MIT
# Libraries of which only headers are used. They are needed to build kparse, but not to link it.
set(header_library_dirs "")

# kparse_header_library(NAME HEADER DEBIAN_PACKAGE): adds the header's folder to header_library_dirs.
function(kparse_header_library name header package)
  find_path(KPARSE_${name}_INCLUDE_DIR ${header} PATH_SUFFIXES utf8cpp)
  if(NOT KPARSE_${name}_INCLUDE_DIR)
    message(FATAL_ERROR "The header ${header} is missing (Debian: ${package})")
  endif()
  set(header_library_dirs ${header_library_dirs} ${KPARSE_${name}_INCLUDE_DIR} PARENT_SCOPE)
endfunction()

kparse_header_library(FAST_FLOAT fast_float/fast_float.h libfast-float-dev)
kparse_header_library(UTFCPP utf8/unchecked.h libutfcpp-dev)
kparse_header_library(XXHASH xxhash.h libxxhash-dev)
if(KPARSE_ANALYSIS OR KPARSE_TOOLS)
  kparse_header_library(DATE date/date.h libhowardhinnant-date-dev)
endif()
