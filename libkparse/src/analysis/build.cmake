# SPDX-License-Identifier: MIT
# kparse::analysis runs analyzers over captures, and renders their results. Abseil, RapidJSON, utf8proc and zlib are
# private: no public header includes them.
find_package(RapidJSON REQUIRED)
pkg_check_modules(UTF8PROC REQUIRED IMPORTED_TARGET GLOBAL libutf8proc)
kparse_link_archives(PkgConfig::UTF8PROC)

add_library(kparse_analysis STATIC $<TARGET_OBJECTS:kparse_capture>)
set_target_properties(kparse_analysis PROPERTIES
  EXPORT_NAME analysis ARCHIVE_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/lib LINKER_LANGUAGE CXX)
target_link_libraries(kparse_analysis
  PUBLIC kparse
  PRIVATE kparse_tls absl::flat_hash_map absl::flat_hash_set PkgConfig::ZSTD PkgConfig::UTF8PROC ZLIB::ZLIB
          Threads::Threads ${CMAKE_DL_LIBS})

if(KPARSE_STATIC AND KPARSE_HAS_LIBPCAP)
  target_link_libraries(kparse_analysis PRIVATE pcap dbus-1)  # Debian's libpcap uses D-Bus
endif()

# What it takes to include the private headers.
add_library(kparse_analysis_headers INTERFACE)
target_include_directories(kparse_analysis_headers SYSTEM INTERFACE ${RAPIDJSON_INCLUDE_DIRS} ${RapidJSON_INCLUDE_DIRS})
target_link_libraries(kparse_analysis_headers INTERFACE kparse kparse_private absl::flat_hash_map)

# For the command and the tests: the library with its private headers.
add_library(kparse_analysis_private INTERFACE)
target_link_libraries(kparse_analysis_private INTERFACE kparse_analysis kparse_analysis_headers)

# What runs once for each analysis or result is a unit of its own, which tools/cmake/build_time.cmake optimises less.
set(run_once common/summary findings/* html/* overview/* report/section_* report/limits report/missing_records report/nodes
  report/report report/text_parts report/headers/header_use* report/headers/section_* run/analyzers run/full_report
  run/pipeline run/readers_text run/render run/rows saved/analyze_part saved/merge_parts saved/part_file saved/part_sets
  saved/replay)
list(TRANSFORM run_once REPLACE "(.+)" "src/analysis/\\1.cpp")
file(GLOB run_once CONFIGURE_DEPENDS ${run_once})

function(kparse_analysis_unit name)
  file(GLOB sources CONFIGURE_DEPENDS ${ARGN})
  if(NOT name STREQUAL "once")
    list(REMOVE_ITEM sources ${run_once})
  endif()
  add_library(kparse_analysis_${name} OBJECT ${sources})
  target_link_libraries(kparse_analysis_${name} PRIVATE kparse_analysis_headers)
  target_sources(kparse_analysis PRIVATE $<TARGET_OBJECTS:kparse_analysis_${name}>)
endfunction()

# Each folder is compiled as one unit, so that calls within it can be inlined.
file(GLOB folders CONFIGURE_DEPENDS LIST_DIRECTORIES true ${CMAKE_CURRENT_LIST_DIR}/*)
list(FILTER folders EXCLUDE REGEX "/([^/]*\\.[^/]*|findings|html|overview)$")
foreach(folder ${folders})
  cmake_path(GET folder FILENAME name)
  kparse_analysis_unit(${name} ${folder}/*.cpp ${folder}/*/*.cpp)
endforeach()
kparse_analysis_unit(once ${run_once})

target_link_libraries(kparse_analysis_saved PRIVATE PkgConfig::ZSTD)
target_link_libraries(kparse_analysis_render PRIVATE PkgConfig::UTF8PROC)
# gcc warns about the parser in date.h. With options of its own, the file is also compiled alone.
set_source_files_properties(src/analysis/render/time_format.cpp PROPERTIES
  COMPILE_OPTIONS "$<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>")

# The HTML report embeds its style sheet and script. Its content security policy allows them by their hashes.
set(html ${CMAKE_CURRENT_LIST_DIR}/html)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${html}/report.css ${html}/report.js)
file(READ ${html}/report.css style)
file(READ ${html}/report.js script)
string(SHA256 style_hash "${style}")
string(SHA256 script_hash "${script}")
configure_file(${html}/html_assets.h.in html/html_assets.h @ONLY)
target_include_directories(kparse_analysis_once PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/html)
