# SPDX-License-Identifier: MIT
# kparse conform on loopback. ../proxy/full has the test with real clients and brokers.
if(KPARSE_TOOLS)
  kparse_script_test(conform conform_test.py)
endif()
