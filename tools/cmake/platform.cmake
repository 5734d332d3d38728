# SPDX-License-Identifier: MIT
# What the system and its linker can do. A missing function defines KPARSE_NO_NAME, which selects a portable fallback.
include(CheckCXXSymbolExists)
include(CheckLinkerFlag)

set(CMAKE_REQUIRED_QUIET ON)
check_cxx_symbol_exists(fopencookie stdio.h KPARSE_HAS_FOPENCOOKIE)
check_cxx_symbol_exists(memfd_create sys/mman.h KPARSE_HAS_MEMFD_CREATE)
check_cxx_symbol_exists(memmem string.h KPARSE_HAS_MEMMEM)
check_cxx_symbol_exists(posix_spawn_file_actions_addclosefrom_np spawn.h KPARSE_HAS_SPAWN_CLOSEFROM)
check_cxx_symbol_exists(SI_KERNEL signal.h KPARSE_HAS_SI_KERNEL)
foreach(feature FOPENCOOKIE MEMFD_CREATE MEMMEM SPAWN_CLOSEFROM SI_KERNEL)
  if(KPARSE_FALLBACKS OR NOT KPARSE_HAS_${feature})
    add_compile_definitions(KPARSE_NO_${feature})
  endif()
endforeach()

if(MINGW AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # A unit can have over 32,767 sections. And gcc does not align the stack for AVX on Windows (its bug 54412).
  add_compile_options(-Wa,-mbig-obj,-muse-unaligned-vector-move)
endif()

if(CMAKE_SYSTEM_PROCESSOR MATCHES "aarch64|arm64")
  add_compile_options(-ffp-contract=off)  # A fused multiply-add rounds differently, so figures would differ from x86's.
endif()

# kparse_linker_flags(VARIABLE FLAG...): those of the flags that the linker knows.
function(kparse_linker_flags variable)
  set(known "")
  foreach(flag ${ARGN})
    string(REGEX REPLACE "=.*" "" name "${flag}")
    string(MAKE_C_IDENTIFIER "KPARSE_HAS_${name}" name)
    check_linker_flag(CXX ${flag} ${name})
    if(${name} AND NOT KPARSE_FALLBACKS)
      list(APPEND known ${flag})
    endif()
  endforeach()
  set(${variable} ${known} PARENT_SCOPE)
endfunction()

# kparse_export_only(TARGET VERSION_SCRIPT PATTERN): hides the symbols of the static libraries in a shared object.
# Apple's linker takes the pattern instead of the script.
function(kparse_export_only target script pattern)
  if(APPLE)
    kparse_linker_flags(flags "LINKER:-exported_symbol,_${pattern}")
  else()
    kparse_linker_flags(flags LINKER:--version-script=${script} LINKER:--as-needed)
  endif()
  target_link_options(${target} PRIVATE ${flags})
  set_target_properties(${target} PROPERTIES LINK_DEPENDS ${script})
endfunction()
