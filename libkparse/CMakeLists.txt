# SPDX-License-Identifier: MIT
# The library is made of layers. Each is a target of its own that sees the private headers of just the layers it links,
# as "layer/file.h": an include that the design does not draw does not compile. APART: a library of its own, kparse::name,
# which is no part of libkparse.a, and whose LIBRARIES only those need who link it.

function(kparse_layer name)
  cmake_parse_arguments(arg "APART" "" "SOURCES;USES;LIBRARIES" ${ARGN})
  set(root ${CMAKE_CURRENT_BINARY_DIR}/layers/${name})
  file(MAKE_DIRECTORY ${root})
  file(CREATE_LINK ${CMAKE_CURRENT_SOURCE_DIR}/src/${name} ${root}/${name} SYMBOLIC)
  list(TRANSFORM arg_SOURCES PREPEND src/${name}/)
  list(TRANSFORM arg_USES PREPEND kparse_)
  if(arg_SOURCES)
    add_library(kparse_${name} STATIC ${arg_SOURCES})
    set(scope PUBLIC)
    if(NOT arg_APART)
      target_sources(kparse PRIVATE $<TARGET_OBJECTS:kparse_${name}>)
    endif()
  else()
    add_library(kparse_${name} INTERFACE)
    set(scope INTERFACE)
  endif()
  if(arg_APART)
    add_library(kparse::${name} ALIAS kparse_${name})
    set_target_properties(kparse_${name} PROPERTIES EXPORT_NAME ${name} ARCHIVE_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/lib)
    target_include_directories(kparse_${name} PUBLIC
      $<BUILD_INTERFACE:${CMAKE_CURRENT_SOURCE_DIR}/include> $<BUILD_INTERFACE:${root}>)
    target_link_libraries(kparse_${name} PUBLIC $<BUILD_INTERFACE:${arg_USES}> $<INSTALL_INTERFACE:kparse::kparse>
                          PRIVATE ${arg_LIBRARIES})
    return()
  endif()
  target_include_directories(kparse_${name} ${scope} ${CMAKE_CURRENT_SOURCE_DIR}/include ${root})
  target_link_libraries(kparse_${name} ${scope} ${arg_USES})
  if(arg_LIBRARIES)
    target_link_libraries(kparse_${name} ${scope} ${arg_LIBRARIES})
    target_link_libraries(kparse PRIVATE ${arg_LIBRARIES})
  endif()
endfunction()

add_library(kparse STATIC)
add_library(kparse::kparse ALIAS kparse)
set_target_properties(kparse PROPERTIES ARCHIVE_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/lib LINKER_LANGUAGE CXX)
target_compile_features(kparse PUBLIC cxx_std_20)
target_include_directories(kparse PUBLIC $<BUILD_INTERFACE:${CMAKE_CURRENT_SOURCE_DIR}/include>
                                         $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>)

pkg_check_modules(ISAL REQUIRED IMPORTED_TARGET libisal)
pkg_check_modules(SNAPPY REQUIRED IMPORTED_TARGET snappy)
pkg_check_modules(LZ4 REQUIRED IMPORTED_TARGET liblz4)
pkg_check_modules(ZSTD REQUIRED IMPORTED_TARGET GLOBAL libzstd)
find_package(OpenSSL 3.0 REQUIRED COMPONENTS Crypto GLOBAL)  # for the layer tls
include(archives.cmake)
kparse_link_archives(PkgConfig::ISAL PkgConfig::SNAPPY PkgConfig::LZ4 PkgConfig::ZSTD OpenSSL::Crypto)

foreach(layer wire compress schema decode encode frame records headers dump session lint tls)
  include(src/${layer}/layer.cmake)
endforeach()
if(KPARSE_ANALYSIS OR KPARSE_TOOLS)
  include(analysis.cmake)
endif()

if(KPARSE_SERDE OR KPARSE_TOOLS)
  include(serde.cmake)
endif()

include(package/install.cmake)
