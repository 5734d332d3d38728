# SPDX-License-Identifier: MIT
# kparse::serde: decodes record keys and values by their schemas. Protobuf and libcurl are optional.

find_package(RapidJSON REQUIRED)
find_path(HTTP_PARSER_INCLUDE_DIR http_parser.h REQUIRED)
find_library(HTTP_PARSER_LIBRARY http_parser REQUIRED)
add_library(http_parser::http_parser INTERFACE IMPORTED GLOBAL)
set_target_properties(http_parser::http_parser PROPERTIES
  INTERFACE_INCLUDE_DIRECTORIES ${HTTP_PARSER_INCLUDE_DIR} INTERFACE_LINK_LIBRARIES ${HTTP_PARSER_LIBRARY})
kparse_link_archives(http_parser::http_parser)

option(KPARSE_PROTOBUF "Decode Protobuf values if libprotobuf is here" ON)
option(KPARSE_REGISTRY "Ask schema registries if libcurl's headers are here" ON)
if(KPARSE_STATIC)
  set(KPARSE_PROTOBUF OFF)
  set(KPARSE_REGISTRY OFF)
endif()
if(KPARSE_PROTOBUF)
  # Later releases have another interface, and need Abseil, which the Wireshark plugin must not link.
  pkg_check_modules(PROTOBUF IMPORTED_TARGET GLOBAL protobuf>=3.19 protobuf<4)
  # The parser is part of libprotobuf, but Debian has its header in libprotoc-dev.
  find_path(PROTOBUF_PARSER_DIR google/protobuf/compiler/parser.h HINTS ${PROTOBUF_INCLUDE_DIRS})
endif()
if(KPARSE_REGISTRY)
  pkg_check_modules(CURL libcurl)
endif()

file(GLOB sources CONFIGURE_DEPENDS src/serde/*.cpp)
add_library(kparse_serde STATIC ${sources})
set_target_properties(kparse_serde PROPERTIES EXPORT_NAME serde ARCHIVE_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/lib)
target_include_directories(kparse_serde PRIVATE src)
target_include_directories(kparse_serde SYSTEM PRIVATE ${RAPIDJSON_INCLUDE_DIRS})
target_link_libraries(kparse_serde PUBLIC kparse PRIVATE http_parser::http_parser ${CMAKE_DL_LIBS})
# Objects of their own, so that a program which does not call them links neither.
set_source_files_properties(src/serde/registry_client.cpp src/serde/registry_traffic.cpp
  PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

if(KPARSE_PROTOBUF AND PROTOBUF_FOUND AND PROTOBUF_PARSER_DIR)
  kparse_link_archives(PkgConfig::PROTOBUF)
  target_link_libraries(kparse_serde PRIVATE PkgConfig::PROTOBUF)
  target_compile_definitions(kparse_serde PRIVATE KPARSE_HAS_PROTOBUF)
  file(GLOB sources CONFIGURE_DEPENDS src/serde/protobuf/*.cpp)
  add_library(kparse_serde_protobuf OBJECT ${sources})
  target_include_directories(kparse_serde_protobuf PRIVATE src)
  target_link_libraries(kparse_serde_protobuf PRIVATE kparse PkgConfig::PROTOBUF)
  target_sources(kparse_serde PRIVATE $<TARGET_OBJECTS:kparse_serde_protobuf>)
  set(KPARSE_SERDE_REQUIRES protobuf)
else()
  message(STATUS "Without libprotobuf 3 (Debian: libprotoc-dev): Protobuf values are not decoded")
endif()
if(KPARSE_REGISTRY AND CURL_FOUND)
  target_include_directories(kparse_serde SYSTEM PRIVATE ${CURL_INCLUDE_DIRS})
  target_compile_definitions(kparse_serde PRIVATE KPARSE_HAS_CURL)
else()
  message(STATUS "Without libcurl's headers (Debian: libcurl4-openssl-dev): --registry does not work")
endif()
