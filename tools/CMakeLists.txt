# SPDX-License-Identifier: MIT
# The kparse command: options, output files and exit statuses around kparse::analysis.

find_package(CLI11 REQUIRED)
find_package(yaml-cpp REQUIRED)
set(yaml_library yaml-cpp)
if(TARGET yaml-cpp::yaml-cpp)  # from version 0.8
  set(yaml_library yaml-cpp::yaml-cpp)
endif()
kparse_link_archives(${yaml_library})

foreach(part cli decrypt craft extract lint live paste proxy conform top)
  include(${part}/part.cmake)
endforeach()
if(KPARSE_COMMAND)
  include(commands/part.cmake)
  include(c/part.cmake)
  if(SKBUILD)
    add_subdirectory(python)
  endif()
endif()
