# SPDX-License-Identifier: MIT
# kparse against outside evidence: brokers' logs, Kafka's own vectors, stated cases and earlier releases.
# Each test names a set in tests/data, and also reads what KPARSE_SHARED adds to that set, except for released.py.
if(NOT TARGET kparse_command OR NOT Python3_FOUND)
  return()
endif()

# conformance_test(NAME [SLOW] SCRIPT SET ARGUMENT...)
function(conformance_test name)
  cmake_parse_arguments(arg "SLOW" "" "" ${ARGN})
  kparse_script_test(conformance_${name} ${arg_UNPARSED_ARGUMENTS})
  set_tests_properties(conformance_${name} PROPERTIES ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)
  if(arg_SLOW)
    set_tests_properties(conformance_${name} PROPERTIES LABELS slow TIMEOUT 3600)
  endif()
endfunction()

conformance_test(real truth.py captures/real)
conformance_test(report report.py captures/real)
conformance_test(midstream midstream.py captures/real)
conformance_test(every_start every_start.py ${PROJECT_SOURCE_DIR}/tests/data/captures/real)
conformance_test(every_start_long SLOW every_start.py captures/real --max-bytes 100000)
conformance_test(tls_encrypted truth.py captures/tls)
conformance_test(tls_decrypted truth.py captures/tls --tls)
conformance_test(mangled mangled.py captures/mangled)
conformance_test(incidents incidents.py captures/incidents)
conformance_test(outages outages.py captures/outages)
conformance_test(no_false_alarms incidents.py captures/real)
conformance_test(golden golden.py golden)
conformance_test(payloads payloads.py golden)
conformance_test(serde serde.py captures/serde)
conformance_test(fates fates.py captures/real)
conformance_test(dump_log dump_log.py log_segments)
foreach(name busy cases deployments encrypted field mistakes spec ordinary)
  conformance_test(${name} cases.py captures/${name})
endforeach()
conformance_test(cases_need_output cases_need_output.py)

conformance_test(released_command released.py released)
conformance_test(released_python_names released.py released --part python-names)
add_test(NAME conformance_upgrading COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_LIST_DIR}/upgrading_test.py)

# The rest loads kparse into programs that are built without sanitizers.
if(KPARSE_SANITIZE)
  return()
endif()

kparse_rest_needs_linux(conformance_libraries "LD_LIBRARY_PATH and libkparse_c.so")
if(TARGET kparse_c)
  conformance_test(released_library SLOW released.py released --part library --build ${PROJECT_BINARY_DIR})
  add_test(NAME conformance_released_python_tables
    COMMAND Python3::Interpreter -B ${PROJECT_SOURCE_DIR}/tests/bindings/python/environment.py ${PROJECT_BINARY_DIR}
            ${CMAKE_CURRENT_LIST_DIR}/released.py $<TARGET_FILE:kparse_command> released --part python-tables)
  set_tests_properties(conformance_released_python_tables PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 1200)
endif()

if(TARGET kparse_plugin)
  set(plugin $<TARGET_FILE:kparse_plugin>)
  conformance_test(released_lua released.py released --part lua)
  conformance_test(released_wireshark released.py released --part wireshark --plugin ${plugin})
  conformance_test(plugin_cases cases.py captures/field,captures/wireshark --plugin ${plugin})
endif()
