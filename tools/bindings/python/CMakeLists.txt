# SPDX-License-Identifier: MIT
# The extension module of the Python package. pip builds it as a part of kparse: see pyproject.toml.
# The tests build this folder alone, with KPARSE_C_LIBRARY set to a libkparse_c.so that has been built.
cmake_minimum_required(VERSION 4.4)
project(kparse_python LANGUAGES CXX)
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_UNITY_BUILD OFF)

find_package(Python 3.15 REQUIRED COMPONENTS Interpreter Development.Module)
execute_process(COMMAND ${Python_EXECUTABLE} -m nanobind --cmake_dir
  OUTPUT_VARIABLE nanobind_ROOT OUTPUT_STRIP_TRAILING_WHITESPACE)
find_package(nanobind CONFIG REQUIRED)

nanobind_add_module(kparse_python NB_SUPPRESS_WARNINGS module.cpp codecs.cpp interpreter.cpp rows.cpp)
set_target_properties(kparse_python PROPERTIES OUTPUT_NAME _native)
target_include_directories(kparse_python PRIVATE ../.. ../c/include ../../../libkparse/include ../../../libkparse/src)
if(KPARSE_C_LIBRARY)
  cmake_path(REPLACE_FILENAME KPARSE_C_LIBRARY libkparse.a OUTPUT_VARIABLE core)  # for platform and codecs.cpp
  find_package(PkgConfig REQUIRED)
  pkg_check_modules(CODECS REQUIRED snappy liblz4 libzstd)
  # libkparse.a uses one of these for gzip.
  pkg_check_modules(ISAL QUIET libisal)
  pkg_check_modules(ZLIB QUIET zlib)
  target_link_libraries(kparse_python PRIVATE ${KPARSE_C_LIBRARY} ${core} ${CODECS_LINK_LIBRARIES}
    ${ISAL_LINK_LIBRARIES} ${ZLIB_LINK_LIBRARIES})
  return()
endif()

target_link_libraries(kparse_python PRIVATE kparse_tool_c)
# pyarrow and others bring their own Abseil, Protobuf and OpenSSL into the process.
kparse_export_only(kparse_python ${CMAKE_CURRENT_SOURCE_DIR}/exports.map "Py*")
# Like the module, the command uses shared libraries: the system's, or those that tools/packaging/wheel.sh adds.
set_target_properties(kparse_command PROPERTIES KPARSE_SYSTEM_LIBRARIES ON)
install(TARGETS kparse_python LIBRARY DESTINATION kparse COMPONENT python)
install(TARGETS kparse_command RUNTIME DESTINATION ${SKBUILD_SCRIPTS_DIR} COMPONENT python)
