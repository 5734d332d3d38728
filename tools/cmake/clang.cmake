# SPDX-License-Identifier: MIT
# A toolchain file: clang 22 with the standard library of GCC 16, which is in CXX or on the PATH.
# The library that clang finds on Debian lacks much of C++23.
set(CMAKE_CXX_COMPILER clang++-22)
set(gcc g++)
if(NOT "$ENV{CXX}" STREQUAL "")
  set(gcc $ENV{CXX})
endif()
execute_process(COMMAND ${gcc} -print-libgcc-file-name OUTPUT_VARIABLE libgcc COMMAND_ERROR_IS_FATAL ANY)
cmake_path(GET libgcc PARENT_PATH gcc_folder)
cmake_path(NORMAL_PATH gcc_folder)
set(CMAKE_CXX_FLAGS_INIT "\"--gcc-install-dir=${gcc_folder}\"")
set(CMAKE_BUILD_RPATH ${gcc_folder})
