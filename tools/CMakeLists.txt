# SPDX-License-Identifier: MIT
# The kparse command, the features that only it has, and the bindings. Headers are included as "folder/file.h".

find_package(CLI11 REQUIRED)
find_package(Threads REQUIRED)
find_package(yaml-cpp REQUIRED)
set(yaml_library yaml-cpp)
if(TARGET yaml-cpp::yaml-cpp)  # from version 0.8
  set(yaml_library yaml-cpp::yaml-cpp)
endif()
kparse_link_archives(${yaml_library})
find_path(TOMLPLUSPLUS_INCLUDE toml++/toml.h REQUIRED)

# kparse_tool(NAME PATTERN... [WITHOUT file...] [USES name...]): the library kparse_tool_NAME, compiled as one unit.
function(kparse_tool name)
  cmake_parse_arguments(arg "" "" "WITHOUT;USES" ${ARGN})
  file(GLOB sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} ${arg_UNPARSED_ARGUMENTS})
  list(REMOVE_ITEM sources ${arg_WITHOUT})
  list(TRANSFORM arg_USES PREPEND kparse_tool_)
  add_library(kparse_tool_${name} STATIC ${sources})
  target_include_directories(kparse_tool_${name} PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
  target_link_libraries(kparse_tool_${name} PUBLIC ${arg_USES} kparse_analysis_private)
endfunction()

kparse_tool(cli process/*.cpp)
kparse_tool(live live/*.cpp USES cli)
target_link_libraries(kparse_tool_live PUBLIC Threads::Threads)
kparse_tool(paste paste/*.cpp USES cli)
kparse_tool(top top/*.cpp USES cli)
kparse_tool(lint options/lint/*.cpp USES cli)
target_include_directories(kparse_tool_lint SYSTEM PRIVATE ${TOMLPLUSPLUS_INCLUDE})
kparse_tool(craft rewrite/craft/*.cpp USES cli)
target_link_libraries(kparse_tool_craft PRIVATE ${yaml_library})
kparse_tool(decrypt rewrite/decrypt/*.cpp USES cli)
kparse_tool(extract rewrite/extract/*.cpp USES decrypt)

# The relay and the verdicts need no socket or process, so that they can be fuzzed.
set(server channel child connection dialer java_keys pkcs12_store server spawn tls_stores)
list(TRANSFORM server REPLACE ".+" "proxy/\\0.cpp")
set(verdicts proxy/conform/judge.cpp proxy/conform/results.cpp)
kparse_tool(relay proxy/*.cpp WITHOUT ${server} USES cli)
kparse_tool(verdicts ${verdicts} USES cli)
if(NOT KPARSE_COMMAND)
  return()
endif()

find_path(ASIO_INCLUDE_DIR asio/io_context.hpp)
if(NOT ASIO_INCLUDE_DIR)
  message(FATAL_ERROR "The kparse command needs standalone Asio. Debian: apt-get install libasio-dev")
endif()
find_package(OpenSSL 3.0 REQUIRED COMPONENTS SSL)
kparse_link_archives(OpenSSL::SSL)
kparse_tool(proxy ${server} USES relay live)
target_include_directories(kparse_tool_proxy SYSTEM PRIVATE ${ASIO_INCLUDE_DIR})
target_compile_definitions(kparse_tool_proxy PRIVATE ASIO_STANDALONE ASIO_DISABLE_CO_AWAIT)
target_link_libraries(kparse_tool_proxy PRIVATE OpenSSL::SSL)
kparse_tool(conform proxy/conform/*.cpp WITHOUT ${verdicts} USES verdicts proxy)

# The options and the commands that the bindings use too.
kparse_tool(shared options/*.cpp command/shared/*.cpp USES lint live paste)
target_link_libraries(kparse_tool_shared PUBLIC kparse_serde PRIVATE CLI11::CLI11)
# CLI11 takes long to compile, and its one user seldom changes.
set_source_files_properties(options/command_line.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

include(command/build.cmake)
include(bindings/c/build.cmake)
if(SKBUILD)
  add_subdirectory(bindings/python)
endif()
