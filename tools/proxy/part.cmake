# SPDX-License-Identifier: MIT
# What `kparse proxy` does. The relay has no sockets, so that it can be fuzzed; the server adds Asio and TLS.
add_library(kparse_tool_relay STATIC proxy/address.cpp proxy/fault_plan.cpp proxy/fault_rule.cpp proxy/fields.cpp
  proxy/patch.cpp proxy/properties.cpp proxy/recorded_connection.cpp proxy/redact.cpp proxy/refusal.cpp proxy/relay.cpp
  proxy/relay_requests.cpp proxy/relay_responses.cpp proxy/rewrite.cpp)
target_include_directories(kparse_tool_relay PUBLIC ${PROJECT_SOURCE_DIR}/tools)
target_link_libraries(kparse_tool_relay PUBLIC kparse_tool_cli kparse)

if(KPARSE_COMMAND)
  find_path(ASIO_INCLUDE_DIR asio/io_context.hpp)
  if(NOT ASIO_INCLUDE_DIR)
    message(FATAL_ERROR "The kparse command needs standalone Asio. Debian: apt-get install libasio-dev")
  endif()
  find_package(OpenSSL 3.0 REQUIRED COMPONENTS SSL)
  kparse_link_archives(OpenSSL::SSL)
  add_library(kparse_tool_proxy STATIC proxy/channel.cpp proxy/child.cpp proxy/connection.cpp proxy/dialer.cpp
    proxy/server.cpp proxy/spawn.cpp proxy/tls_stores.cpp)
  target_include_directories(kparse_tool_proxy SYSTEM PRIVATE ${ASIO_INCLUDE_DIR})
  target_compile_definitions(kparse_tool_proxy PRIVATE ASIO_STANDALONE ASIO_DISABLE_CO_AWAIT)
  target_link_libraries(kparse_tool_proxy PUBLIC kparse_tool_relay kparse_tool_live PRIVATE OpenSSL::SSL)
endif()
