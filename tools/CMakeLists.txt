# SPDX-License-Identifier: MIT
# The kparse command: options, output files and exit statuses around kparse::analysis.

find_package(CLI11 REQUIRED)
find_package(yaml-cpp REQUIRED)
set(yaml_library yaml-cpp)
if(TARGET yaml-cpp::yaml-cpp)  # from version 0.8
  set(yaml_library yaml-cpp::yaml-cpp)
endif()
kparse_link_archives(${yaml_library})

foreach(part common/process common/lint common/live common/paste
             command/decrypt command/craft command/extract command/proxy command/conform command/top)
  include(${part}/part.cmake)
endforeach()
if(KPARSE_COMMAND)
  include(common/part.cmake)
  include(command/part.cmake)
  include(bindings/c/part.cmake)
  if(SKBUILD)
    add_subdirectory(bindings/python)
  endif()
endif()
