# SPDX-License-Identifier: MIT
kparse_test(frame_test
  SOURCES support.cpp detection_test.cpp framing_test.cpp greeting_test.cpp latency_test.cpp one_sided_test.cpp pairing_test.cpp property_test.cpp resync_test.cpp
          other_protocols_test.cpp provisional_test.cpp sasl_test.cpp routine_test.cpp
  USES kparse kparse_private)
kparse_test(frame_resync_rate_test SOURCES resync_rate_test.cpp ../../protocol/decode/support.cpp USES kparse kparse_private)
find_package(RapidJSON REQUIRED)
target_include_directories(frame_resync_rate_test SYSTEM PRIVATE ${RAPIDJSON_INCLUDE_DIRS})
kparse_test(spare_buffers_test SOURCES spare_buffers_test.cpp USES kparse kparse_private)
