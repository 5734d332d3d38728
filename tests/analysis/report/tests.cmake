# SPDX-License-Identifier: MIT
if(TARGET kparse_analysis_private)
  find_package(RapidJSON REQUIRED)
  kparse_test(report_test
    SOURCES support.cpp bounded_table_test.cpp carrier_tally_test.cpp histogram_test.cpp json_test.cpp limits_test.cpp
      observer_test.cpp records_test.cpp text_test.cpp tls_test.cpp short_cut_test.cpp closed_clients_test.cpp
      sightings_test.cpp
    USES kparse_analysis_private)
  target_include_directories(report_test SYSTEM PRIVATE ${RAPIDJSON_INCLUDE_DIRS})
endif()
kparse_script_test(report_wording wording.py)
