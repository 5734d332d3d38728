# SPDX-License-Identifier: MIT
# Keys and values with schemas: the library, the command, fastavro as a reference, and a real registry.
if(TARGET kparse_serde)
  kparse_test(serde_test SOURCES apicurio_references_test.cpp avro_test.cpp json_test.cpp protobuf_test.cpp
              sources_test.cpp traffic_test.cpp USES kparse_serde kparse_private)
  target_compile_definitions(serde_test PRIVATE KPARSE_BUILT_WITH_PROTOBUF=$<TARGET_EXISTS:kparse_serde_protobuf>)
endif()
foreach(test command registry framings fastavro apicurio)
  if(TARGET kparse_command AND Python3_FOUND)
    add_test(NAME serde_${test} COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_LIST_DIR}/${test}_test.py)
    set_tests_properties(serde_${test} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 900
      ENVIRONMENT "KPARSE=$<TARGET_FILE:kparse_command>;KPARSE_DOWNLOADS=${CMAKE_BINARY_DIR}/downloads")
  endif()
endforeach()
if(TEST serde_apicurio)
  set_tests_properties(serde_apicurio PROPERTIES LABELS slow)
endif()
