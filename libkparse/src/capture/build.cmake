# SPDX-License-Identifier: MIT
# Turns capture files into TCP streams. It is a part of kparse::analysis that tests can link alone.
pkg_check_modules(PCAP REQUIRED libpcap)
pkg_check_modules(ARCHIVE REQUIRED libarchive)
find_package(absl REQUIRED GLOBAL)
find_package(Threads REQUIRED GLOBAL)
find_package(ZLIB REQUIRED GLOBAL)
kparse_link_archives(absl::flat_hash_map absl::flat_hash_set ZLIB::ZLIB)

file(GLOB_RECURSE sources CONFIGURE_DEPENDS src/capture/*.cpp)
add_library(kparse_capture STATIC ${sources})
target_include_directories(kparse_capture PRIVATE ${PCAP_INCLUDE_DIRS} ${ARCHIVE_INCLUDE_DIRS})
target_link_libraries(kparse_capture
  PUBLIC kparse_protocol kparse_private absl::flat_hash_map Threads::Threads
  PRIVATE PkgConfig::ZSTD ZLIB::ZLIB ${CMAKE_DL_LIBS})

if(KPARSE_STATIC)
  target_compile_definitions(kparse_capture PRIVATE KPARSE_STATIC)
else()
  # capture/file/libpcap.h loads it; "libpcap.so" itself belongs to the development package.
  find_library(PCAP_SHARED NAMES libpcap${CMAKE_SHARED_LIBRARY_SUFFIX} HINTS ${PCAP_LIBRARY_DIRS})
  set(pcap_name libpcap${CMAKE_SHARED_LIBRARY_SUFFIX})
  if(PCAP_SHARED AND IS_SYMLINK ${PCAP_SHARED})
    file(READ_SYMLINK ${PCAP_SHARED} pcap_name)
  elseif(PCAP_SHARED)
    set(pcap_name ${PCAP_SHARED})
  endif()
  set_source_files_properties(src/capture/file/libpcap.cpp PROPERTIES COMPILE_DEFINITIONS "KPARSE_LIBPCAP=\"${pcap_name}\"")
endif()
# capture/file/archive.cpp loads libarchive, whose major version has been 13 since 2013.
set(archive_name libarchive.so.13)
if(APPLE)  # Homebrew's is not on the search path.
  set(archive_name ${ARCHIVE_LIBDIR}/libarchive.13.dylib)
endif()
target_compile_definitions(kparse_capture PRIVATE "KPARSE_LIBARCHIVE=\"${archive_name}\"")
