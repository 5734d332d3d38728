# SPDX-License-Identifier: MIT
# The helpers that all layers share, through the public headers alone.
kparse_test(core_test SOURCES connection_map_test.cpp convert_test.cpp format_test.cpp headers_test.cpp request_map_test.cpp USES kparse kparse_private)
kparse_test(fallbacks_test SOURCES fallbacks_test.cpp USES kparse_protocol kparse_private)
