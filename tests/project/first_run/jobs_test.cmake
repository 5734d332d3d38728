# SPDX-License-Identifier: MIT
function(expect_jobs expected processors mib override)
  execute_process(COMMAND ${CMAKE_COMMAND} -E env KPARSE_JOBS=${override} ${CMAKE_COMMAND} -DKPARSE_HOST_PROCESSORS=${processors}
                          -DKPARSE_HOST_MIB=${mib} -P ${CMAKE_CURRENT_LIST_DIR}/../../../tools/cmake/jobs.cmake
                  OUTPUT_VARIABLE output ERROR_VARIABLE output)
  if(NOT output MATCHES "(^| )${expected}\n")
    message(SEND_ERROR "${processors} processors, ${mib} MiB, KPARSE_JOBS=${override}: expected ${expected}, not ${output}")
  endif()
endfunction()

expect_jobs(3 16 7800 "")
expect_jobs(16 16 64000 "")
expect_jobs(1 4 900 "")
expect_jobs(12 2 900 12)
expect_jobs("must be a positive number, not '0'" 2 8000 0)
