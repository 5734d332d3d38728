# SPDX-License-Identifier: MIT
# kparse proxy between real clients and librdkafka's mock cluster, and between sockets that the tests drive by hand.
if(KPARSE_TOOLS)
  kparse_test(proxy_refusal_test SOURCES refusal_test.cpp USES kparse_tool_relay)
  foreach(part annotate command extcap faults findings forwarding mock_cluster secrets setups strictness tls)
    kparse_script_test(proxy_${part} ${part}_test.py)
  endforeach()
  set(plugin "")
  if(TARGET kparse_plugin)
    set(plugin $<TARGET_FILE:kparse_plugin>)
  endif()
  kparse_script_test(proxy_mistakes mistakes_test.py ${plugin})
endif()
include(${CMAKE_CURRENT_LIST_DIR}/full/tests.cmake)
