# SPDX-License-Identifier: MIT
# The programs in samples/code, for these tests and for tests/package. Sets sample_names, and for each of them
# NAME_library and NAME_input. NAME.txt in this folder is what it prints when it runs in the root of the repository.
set(count_headers_input samples/code/records.bin)
set(list_requests_input samples/code/requests.bin)
set(produce_latency_input samples/captures/java-4.3-headers-lz4.pcap)
set(report_pcap_input samples/captures/java-4.3-headers-lz4.pcap)

if(NOT CMAKE_SCRIPT_MODE_FILE)
  set(sample_glob_options CONFIGURE_DEPENDS)
endif()
file(GLOB sample_sources ${sample_glob_options} ${CMAKE_CURRENT_LIST_DIR}/../../samples/code/*.cpp)
set(sample_names)
foreach(source ${sample_sources})
  cmake_path(GET source STEM name)
  list(APPEND sample_names ${name})
  file(STRINGS ${source} analysis_includes REGEX "^#include .kparse/analysis")
  set(${name}_library kparse)
  if(analysis_includes)
    set(${name}_library analysis)
  endif()
endforeach()
