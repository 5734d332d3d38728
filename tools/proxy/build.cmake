# SPDX-License-Identifier: MIT
# The proxy and conform. They start and signal processes as only POSIX does.

# The relay and the verdicts need no socket or process, so that they can be fuzzed.
set(server channel child connection dialer java_keys pkcs12_store server socket_owner spawn tls_stores)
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
