# SPDX-License-Identifier: MIT
# How every target is compiled and linked: warnings, tuning, sanitizers, hardening, and the compiler cache.
if(PROJECT_IS_TOP_LEVEL)  # The instruction budgets and all figures are for -O2.
  string(REPLACE -O3 -O2 CMAKE_CXX_FLAGS_RELEASE "${CMAKE_CXX_FLAGS_RELEASE}")
endif()
set(CMAKE_CXX_FLAGS_RELWITHDEBINFO "-O2 -g1 -DNDEBUG")
set(CMAKE_CXX_FLAGS_DEBUG "-O1 -g1")  # -O0 makes the sanitizer runs of the whole test data too slow
add_compile_options(-Wall -Wextra -Wconversion -Wno-sign-conversion -Wshadow -Wnon-virtual-dtor)
include(${CMAKE_CURRENT_LIST_DIR}/platform.cmake)
include(${CMAKE_CURRENT_LIST_DIR}/rapidjson.cmake)
add_compile_options(-Wno-cpp)  # Debian 12's Abseil includes <ciso646>, which C++20 has removed.
# -fno-plt takes a GOT entry for each function that is called, and arm64's libc.a can address only 4,096 entries.
if(CMAKE_EXECUTABLE_FORMAT STREQUAL "ELF" AND NOT (KPARSE_STATIC AND CMAKE_SYSTEM_PROCESSOR STREQUAL "aarch64"))
  add_compile_options(-fno-plt)
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_SYSTEM_PROCESSOR MATCHES "x86_64|AMD64")
  # gcc clears structs of over 80 bytes with rep stos, which takes longer to start than a small frame to be read.
  add_compile_options(-mstringop-strategy=libcall)
  # It moves two members as one vector, which has to wait where they were just stored one by one; and it takes each
  # observer for the base class, whose events do nothing.
  add_compile_options(-fno-tree-slp-vectorize -fno-devirtualize-speculatively)
endif()
if(KPARSE_WERROR)
  add_compile_options(-Werror)
endif()
if(KPARSE_SANITIZE_THREADS)
  set(KPARSE_SANITIZE ON)  # what is left out under one sanitizer is left out under this one too
  add_compile_options(-fsanitize=thread)
  add_link_options(-fsanitize=thread)
elseif(KPARSE_SANITIZE)
  add_compile_options(-fsanitize=address,undefined -fno-sanitize-recover=undefined -fno-omit-frame-pointer)
  add_link_options(-fsanitize=address,undefined)
endif()
# With MinGW, these checks would make every program that uses the library link libssp.
if(KPARSE_HARDEN AND NOT KPARSE_SANITIZE AND (KPARSE_STATIC OR NOT MINGW))
  include(CheckPIESupported)
  check_pie_supported()
  add_compile_options($<$<CONFIG:Release,RelWithDebInfo>:-fstack-protector-strong>
                      $<$<CONFIG:Release,RelWithDebInfo>:-U_FORTIFY_SOURCE> $<$<CONFIG:Release,RelWithDebInfo>:-D_FORTIFY_SOURCE=3>)
  kparse_linker_flags(hardening LINKER:-z,relro,-z,now,-z,noexecstack)
  add_link_options(${hardening} $<$<BOOL:${MINGW}>:-fstack-protector-strong>)
endif()
if(KPARSE_FUZZ)
  add_compile_options(-fsanitize=fuzzer-no-link)  # all code tells the fuzzer where it has been
  add_link_options(-fsanitize=fuzzer-no-link)
endif()

# Conveniences for people who build often; none is needed.
if(PROJECT_IS_TOP_LEVEL)
  include(${CMAKE_CURRENT_LIST_DIR}/jobs.cmake)
  set_property(GLOBAL APPEND PROPERTY JOB_POOLS compilers=${kparse_jobs})
  set(CMAKE_JOB_POOL_COMPILE compilers)
  set(CMAKE_JOB_POOL_LINK compilers)
  find_program(CCACHE ccache)
  if(CCACHE)
    set(CMAKE_CXX_COMPILER_LAUNCHER ${CCACHE})
    # It caches what uses a precompiled header only with this setting and -fpch-preprocess.
    set(ccache_with_pch env CCACHE_SLOPPINESS=pch_defines,time_macros)
    if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
      # It cannot tell that a script named c++ is GCC, and then reuses nothing once a header has a new time stamp.
      list(APPEND ccache_with_pch CCACHE_COMPILERTYPE=gcc)
    endif()
    list(APPEND ccache_with_pch ${CCACHE})
  endif()
  # gcc collects garbage from 128 MiB on, which frees little.
  add_compile_options($<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=1048576>)
  find_program(MOLD mold)
  if(MOLD AND CMAKE_EXECUTABLE_FORMAT STREQUAL "ELF")
    kparse_linker_flags(linker -fuse-ld=mold)
    add_link_options(${linker})
  endif()
endif()
