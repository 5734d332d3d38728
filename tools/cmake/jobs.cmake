# SPDX-License-Identifier: MIT
# Sets kparse_jobs, the number of compilers or tests that may run at once: one for each processor, if the memory allows.
# The environment variable KPARSE_JOBS overrides it. `cmake -P tools/cmake/jobs.cmake` prints the number.
cmake_minimum_required(VERSION 4.4)

block(PROPAGATE kparse_jobs)
  set(mib_for_each_job 2048)  # The largest unit takes a little more, and the others less.
  set(mib_for_the_system 1024)

  # The test passes the figures of other machines.
  if(NOT DEFINED KPARSE_HOST_MIB)
    cmake_host_system_information(RESULT KPARSE_HOST_MIB QUERY TOTAL_PHYSICAL_MEMORY)
    # A container sees the memory of its host, but may use less.
    foreach(file /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes)
      if(EXISTS ${file})
        file(STRINGS ${file} bytes REGEX "^[0-9]+$")
        math(EXPR limit "(${bytes} + 0) / 1048576")
        if(limit GREATER 0 AND limit LESS KPARSE_HOST_MIB)
          set(KPARSE_HOST_MIB ${limit})
        endif()
      endif()
    endforeach()
  endif()
  if(NOT DEFINED KPARSE_HOST_PROCESSORS)
    include(ProcessorCount)
    ProcessorCount(KPARSE_HOST_PROCESSORS)
  endif()

  math(EXPR kparse_jobs "(${KPARSE_HOST_MIB} - ${mib_for_the_system}) / ${mib_for_each_job}")
  if(kparse_jobs GREATER KPARSE_HOST_PROCESSORS)
    set(kparse_jobs ${KPARSE_HOST_PROCESSORS})
  endif()
  if(kparse_jobs LESS 1)
    set(kparse_jobs 1)
  endif()

  if("$ENV{KPARSE_JOBS}" MATCHES "^[1-9][0-9]*$")
    set(kparse_jobs $ENV{KPARSE_JOBS})
  elseif(NOT "$ENV{KPARSE_JOBS}" STREQUAL "")
    message(FATAL_ERROR "KPARSE_JOBS must be a positive number, not '$ENV{KPARSE_JOBS}'")
  endif()
endblock()

if(CMAKE_SCRIPT_MODE_FILE)
  execute_process(COMMAND ${CMAKE_COMMAND} -E echo ${kparse_jobs})
endif()
