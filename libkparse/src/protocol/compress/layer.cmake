# SPDX-License-Identifier: MIT
if(KPARSE_HAS_ISAL)
  set(gzip_sources gzip.cpp gzip_write.cpp)
else()
  set(gzip_sources gzip_zlib.cpp)
  # zlib's crc32() and compress() have namesakes in the other files.
  set_source_files_properties(src/compress/gzip_zlib.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endif()
kparse_layer(compress
  SOURCES compress.cpp decompressed_ahead.cpp framing.cpp ${gzip_sources} snappy.cpp snappy_write.cpp large_outputs.cpp lz4.cpp lz4_write.cpp xxh32.cpp zstd.cpp zstd_write.cpp
  USES wire
  LIBRARIES ${gzip_library} PkgConfig::SNAPPY PkgConfig::LZ4 PkgConfig::ZSTD
)
