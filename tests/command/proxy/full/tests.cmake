# SPDX-License-Identifier: MIT
# The proxy between real clients and real brokers. The script says so when it lacks a tool or a download.
kparse_script_test(proxy_real_brokers brokers_test.py ${CMAKE_BINARY_DIR}/brokers)
kparse_script_test(conform_real_brokers conform_test.py ${CMAKE_BINARY_DIR}/brokers)
if(TEST proxy_real_brokers)
  set_tests_properties(proxy_real_brokers conform_real_brokers PROPERTIES
    LABELS slow PROCESSORS 2 TIMEOUT 1800 RESOURCE_LOCK broker_downloads)
endif()
