# SPDX-License-Identifier: MIT
find_package(ZLIB REQUIRED)
set_source_files_properties(compress/support.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)  # zlib has a crc32() too
kparse_test(compress_test
  SOURCES support.cpp ahead_test.cpp checksums_test.cpp framing_test.cpp gzip_test.cpp snappy_test.cpp lz4_test.cpp zstd_test.cpp limits_test.cpp write_test.cpp xerial_test.cpp
  USES kparse_protocol kparse_private ZLIB::ZLIB)
