# SPDX-License-Identifier: MIT
# The libraries. Each group in src has a build.cmake; tests/project/layers checks which may include which.

# The same objects make the static and the shared libraries.
set(CMAKE_CXX_VISIBILITY_PRESET default)
set(CMAKE_VISIBILITY_INLINES_HIDDEN ON)
if(CMAKE_EXECUTABLE_FORMAT STREQUAL "ELF")
  add_compile_options(-fno-semantic-interposition)
endif()
set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME development)

set(needed QUIET)  # The core alone adds no global names, which may be those of another project.
set(global "")
if(KPARSE_ANALYSIS OR KPARSE_TOOLS OR KPARSE_TESTS)
  set(needed REQUIRED)
  set(global GLOBAL)
endif()
set(KPARSE_HAS_ISAL OFF)
if(KPARSE_ISAL AND NOT KPARSE_STATIC)
  pkg_check_modules(ISAL IMPORTED_TARGET libisal)
  set(KPARSE_HAS_ISAL ${ISAL_FOUND})
endif()
if(KPARSE_HAS_ISAL)
  set(gzip_library PkgConfig::ISAL)
else()
  message(STATUS "Without ISA-L (Debian: libisal-dev): gzip and checksums are slower")
  find_package(ZLIB REQUIRED ${global})
  set(gzip_library ZLIB::ZLIB)
endif()
include(package/kparseSnappy.cmake)
pkg_check_modules(LZ4 REQUIRED IMPORTED_TARGET liblz4)
pkg_check_modules(ZSTD REQUIRED IMPORTED_TARGET GLOBAL libzstd)
find_package(OpenSSL 3.0 ${needed} COMPONENTS Crypto ${global})
include(archives.cmake)
include(header_libraries.cmake)
set(codecs ${gzip_library} PkgConfig::SNAPPY PkgConfig::LZ4 PkgConfig::ZSTD)
kparse_link_archives(${codecs})

set(generated ${CMAKE_CURRENT_BINARY_DIR}/generated)
add_custom_target(kparse_generated_headers DEPENDS ${generated}/include/kparse/api_key.h)

# Linking this gives a target the private headers too, as "group/folder/file.h".
add_library(kparse_private INTERFACE)
target_include_directories(kparse_private INTERFACE include ${generated}/include src ${generated})
target_include_directories(kparse_private SYSTEM INTERFACE ${header_library_dirs})
add_dependencies(kparse_private kparse_generated_headers)

# libkparse.a has the objects of kparse::protocol too, so that -lkparse is enough.
foreach(library kparse kparse_protocol)
  add_library(${library} STATIC)
  set_target_properties(${library} PROPERTIES ARCHIVE_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/lib LINKER_LANGUAGE CXX)
  target_compile_features(${library} PUBLIC cxx_std_20)
  target_include_directories(${library} PUBLIC $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>
    $<BUILD_INTERFACE:${CMAKE_CURRENT_SOURCE_DIR}/include> $<BUILD_INTERFACE:${generated}/include>)
  target_link_libraries(${library} PRIVATE ${codecs})
  add_dependencies(${library} kparse_generated_headers)
endforeach()
set_target_properties(kparse_protocol PROPERTIES EXPORT_NAME protocol)

# kparse_unit(NAME FOLDER LIBRARY...): the target kparse_NAME compiles a folder of src and its subfolders together, so
# that calls within it can be inlined. The libraries get its objects.
function(kparse_unit name folder)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS src/${folder}/*.cpp)
  add_library(kparse_${name} OBJECT ${sources})
  target_link_libraries(kparse_${name} PRIVATE kparse_private)
  foreach(library ${ARGN})
    target_sources(${library} PRIVATE $<TARGET_OBJECTS:kparse_${name}>)
  endforeach()
endfunction()

set(groups platform base protocol stream model checks)
if(OPENSSL_FOUND)
  list(APPEND groups tls)
else()
  message(STATUS "Without OpenSSL 3 (Debian: libssl-dev): kparse::tls is not built")
endif()
if(KPARSE_ANALYSIS OR KPARSE_TOOLS)
  list(APPEND groups capture analysis)
endif()
if(KPARSE_SERDE OR KPARSE_TOOLS)
  list(APPEND groups serde)
endif()
foreach(group ${groups})
  include(src/${group}/build.cmake)
endforeach()

include(package/shared.cmake)
include(package/install.cmake)
include(package/built_with.cmake)
