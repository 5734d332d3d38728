# SPDX-License-Identifier: MIT
find_package(RapidJSON REQUIRED)
kparse_test(decode_test
  SOURCES support.cpp walk_test.cpp header_test.cpp layout_for_test.cpp property_test.cpp
  USES kparse_protocol kparse_private)
kparse_test(field_path_test SOURCES field_path_test.cpp USES kparse_protocol kparse_private)
target_include_directories(decode_test SYSTEM PRIVATE ${RAPIDJSON_INCLUDE_DIRS})
