# SPDX-License-Identifier: MIT
# Removes what the last `cmake --install` of a build folder has installed:  cmake -DBUILD=FOLDER -P uninstall.cmake
# Not the lists of single components: cpack writes such lists too, with paths below /usr.
set(manifest ${BUILD}/install_manifest.txt)
if(NOT EXISTS ${manifest})
  message(FATAL_ERROR "Nothing has been installed from ${BUILD}")
endif()
file(STRINGS ${manifest} files ENCODING UTF-8)

foreach(file ${files})
  set(path "$ENV{DESTDIR}${file}")
  if(EXISTS "${path}" OR IS_SYMLINK "${path}")
    message(STATUS "Removing ${path}")
    execute_process(COMMAND ${CMAKE_COMMAND} -E rm "${path}" COMMAND_ERROR_IS_FATAL ANY)
  endif()
  # Folders such as bin and man1 stay, even if they are empty.
  cmake_path(GET path PARENT_PATH folder)
  while(folder MATCHES "/(include/kparse(/analysis)?|cmake/kparse|doc/kparse|kparse-proxy\\.d|profiles/Kafka)$")
    execute_process(COMMAND rmdir "${folder}" ERROR_QUIET)
    cmake_path(GET folder PARENT_PATH folder)
  endwhile()
endforeach()
file(REMOVE ${manifest})
