# SPDX-License-Identifier: MIT
# kparse::analysis: reads captures, analyses them and renders the results. Abseil, fmt, RapidJSON and zlib are private:
# no public header includes them. tests/project/layers checks which part may include which.

pkg_check_modules(PCAP REQUIRED libpcap)
pkg_check_modules(ARCHIVE REQUIRED libarchive)
find_package(absl REQUIRED GLOBAL)
find_package(fmt REQUIRED GLOBAL)
find_package(RapidJSON REQUIRED)
find_package(Threads REQUIRED GLOBAL)
find_package(ZLIB REQUIRED GLOBAL)
kparse_link_archives(absl::flat_hash_map absl::flat_hash_set ZLIB::ZLIB)
set(analysis_sources ${CMAKE_CURRENT_SOURCE_DIR}/src)

# Capture files to TCP streams. It needs nothing of Kafka, so tests can link it alone.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${analysis_sources}/capture/*.cpp)
add_library(kparse_capture STATIC ${sources})
target_include_directories(kparse_capture PUBLIC ${analysis_sources} PRIVATE ${PCAP_INCLUDE_DIRS} ${ARCHIVE_INCLUDE_DIRS})
target_link_libraries(kparse_capture
  PUBLIC kparse_wire absl::flat_hash_map Threads::Threads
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

add_library(kparse_analysis STATIC $<TARGET_OBJECTS:kparse_capture>)
set_target_properties(kparse_analysis PROPERTIES
  EXPORT_NAME analysis ARCHIVE_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/lib LINKER_LANGUAGE CXX)
target_link_libraries(kparse_analysis
  PUBLIC kparse
  PRIVATE kparse_tls absl::flat_hash_map absl::flat_hash_set PkgConfig::ZSTD ZLIB::ZLIB Threads::Threads
          ${CMAKE_DL_LIBS})

if(KPARSE_STATIC)
  target_link_libraries(kparse_analysis PRIVATE pcap dbus-1)  # Debian's libpcap uses D-Bus
endif()

include(package/fmt/fmt.cmake)

# What it takes to include the private headers.
add_library(kparse_analysis_headers INTERFACE)
target_include_directories(kparse_analysis_headers INTERFACE ${analysis_sources})
target_include_directories(kparse_analysis_headers SYSTEM INTERFACE ${RAPIDJSON_INCLUDE_DIRS} ${RapidJSON_INCLUDE_DIRS})
target_link_libraries(kparse_analysis_headers INTERFACE kparse absl::flat_hash_map kparse_fmt)

# For the command and the tests: the library with its private headers.
add_library(kparse_analysis_private INTERFACE)
target_link_libraries(kparse_analysis_private INTERFACE kparse_analysis kparse_analysis_headers)

function(kparse_analysis_unit name pattern)
  file(GLOB sources CONFIGURE_DEPENDS ${pattern})
  add_library(kparse_analysis_${name} OBJECT ${sources})
  target_link_libraries(kparse_analysis_${name} PRIVATE kparse_analysis_headers)
  target_sources(kparse_analysis PRIVATE $<TARGET_OBJECTS:kparse_analysis_${name}>)
endfunction()

# Each folder is compiled as one unit, so that calls within it can be inlined.
file(GLOB folders CONFIGURE_DEPENDS LIST_DIRECTORIES true ${analysis_sources}/analysis/*)
foreach(folder ${analysis_sources}/pipeline ${analysis_sources}/render ${folders})
  cmake_path(GET folder FILENAME name)
  kparse_analysis_unit(${name} ${folder}/*.cpp)
endforeach()
# The folders of the detectors are small, so they share a few units.
kparse_analysis_unit(detectors ${analysis_sources}/analysis/incidents/*/*.cpp)
set_target_properties(kparse_analysis_detectors PROPERTIES UNITY_BUILD_BATCH_SIZE 12)

target_link_libraries(kparse_analysis_saved PRIVATE PkgConfig::ZSTD)

# The HTML report embeds its style sheet and script. Its content security policy allows them by their hashes.
set(html ${analysis_sources}/analysis/html)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${html}/report.css ${html}/report.js)
file(READ ${html}/report.css style)
file(READ ${html}/report.js script)
string(SHA256 style_hash "${style}")
string(SHA256 script_hash "${script}")
configure_file(${html}/html_assets.h.in html/html_assets.h @ONLY)
target_include_directories(kparse_analysis_html PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/html)
