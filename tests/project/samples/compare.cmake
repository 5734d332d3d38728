# SPDX-License-Identifier: MIT
if(INPUT)  # A program may read it from standard input instead.
  set(redirection INPUT_FILE ${INPUT})
endif()
execute_process(COMMAND ${PROGRAM} ${INPUT} ${redirection} OUTPUT_VARIABLE got RESULT_VARIABLE status)
file(READ ${EXPECTED} expected)
if(NOT status EQUAL 0 OR NOT got STREQUAL expected)
  message(FATAL_ERROR "status ${status}, printed:\n${got}expected:\n${expected}")
endif()
