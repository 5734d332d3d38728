# SPDX-License-Identifier: MIT
# What `kparse proxy` does. The relay has no sockets, so that it can be fuzzed; the server adds Asio and TLS.
add_library(kparse_tool_relay STATIC command/proxy/address.cpp command/proxy/fault_plan.cpp command/proxy/fault_rule.cpp command/proxy/fields.cpp
  command/proxy/patch.cpp command/proxy/properties.cpp command/proxy/recorded_connection.cpp command/proxy/redact.cpp command/proxy/refusal.cpp command/proxy/relay.cpp
  command/proxy/relay_requests.cpp command/proxy/relay_responses.cpp command/proxy/rewrite.cpp command/proxy/java_store.cpp)
target_include_directories(kparse_tool_relay PUBLIC ${PROJECT_SOURCE_DIR}/tools)
target_link_libraries(kparse_tool_relay PUBLIC kparse_tool_cli kparse)

if(KPARSE_COMMAND)
  find_path(ASIO_INCLUDE_DIR asio/io_context.hpp)
  if(NOT ASIO_INCLUDE_DIR)
    message(FATAL_ERROR "The kparse command needs standalone Asio. Debian: apt-get install libasio-dev")
  endif()
  find_package(OpenSSL 3.0 REQUIRED COMPONENTS SSL)
  kparse_link_archives(OpenSSL::SSL)
  add_library(kparse_tool_proxy STATIC command/proxy/channel.cpp command/proxy/child.cpp command/proxy/connection.cpp command/proxy/dialer.cpp
    command/proxy/server.cpp command/proxy/spawn.cpp command/proxy/tls_stores.cpp
    command/proxy/java_keys.cpp command/proxy/pkcs12_store.cpp)
  target_include_directories(kparse_tool_proxy SYSTEM PRIVATE ${ASIO_INCLUDE_DIR})
  target_compile_definitions(kparse_tool_proxy PRIVATE ASIO_STANDALONE ASIO_DISABLE_CO_AWAIT)
  target_link_libraries(kparse_tool_proxy PUBLIC kparse_tool_relay kparse_tool_live PRIVATE OpenSSL::SSL)
endif()
