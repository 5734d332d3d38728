# SPDX-License-Identifier: MIT
# Installs to a prefix of its own and builds a program against it, by the CMake package and by pkg-config.
# Not with sanitizers: the installed library would need them.
if(NOT KPARSE_SANITIZE)
  # A shared library that lacks a dependency fails to link. Otherwise only a release would show it.
  add_custom_target(shared_libraries ALL)
  foreach(library kparse_protocol_shared kparse_shared kparse_tls_shared kparse_analysis_shared kparse_serde_shared)
    if(TARGET ${library})
      add_dependencies(shared_libraries ${library})
    endif()
  endforeach()

  if(CMAKE_EXECUTABLE_FORMAT STREQUAL "ELF" AND NOT KPARSE_STATIC)
    set(binaries "")
    foreach(target kparse_command kparse_plugin kparse_c kparse_protocol_shared kparse_shared kparse_tls_shared
                   kparse_analysis_shared kparse_serde_shared)
      if(TARGET ${target})
        list(APPEND binaries $<TARGET_FILE:${target}>)
      endif()
    endforeach()
    add_test(NAME package_runtime COMMAND ${PROJECT_SOURCE_DIR}/tests/project/package/runtime.sh ${binaries})
    set_tests_properties(package_runtime PROPERTIES SKIP_RETURN_CODE 77)
  endif()

  set(has_isal $<IN_LIST:PkgConfig::ISAL,$<TARGET_PROPERTY:kparse,LINK_LIBRARIES>>)
  add_test(NAME package COMMAND ${CMAKE_COMMAND} -DSOURCE=${PROJECT_SOURCE_DIR}/tests/project/package -DBUILD=${PROJECT_BINARY_DIR}
           -DCXX=${CMAKE_CXX_COMPILER} "-DGENERATOR=${CMAKE_GENERATOR}" -DVERSION=${PROJECT_VERSION} -DISAL=${has_isal}
           -DANALYSIS=$<TARGET_EXISTS:kparse::analysis> -P ${PROJECT_SOURCE_DIR}/tests/project/package/check.cmake)
  set_tests_properties(package PROPERTIES TIMEOUT 900)
  add_test(NAME package_options COMMAND ${CMAKE_COMMAND} -DSOURCE=${PROJECT_SOURCE_DIR} -DBUILD=${PROJECT_BINARY_DIR}
           -DCXX=${CMAKE_CXX_COMPILER} "-DGENERATOR=${CMAKE_GENERATOR}" -DANALYSIS=$<TARGET_EXISTS:kparse::analysis>
           -DISAL=${has_isal} -P ${PROJECT_SOURCE_DIR}/tests/project/package/options.cmake)
  add_test(NAME package_newer_wireshark COMMAND ${CMAKE_COMMAND} -DSOURCE=${PROJECT_SOURCE_DIR} -DBUILD=${PROJECT_BINARY_DIR}
           -DCXX=${CMAKE_CXX_COMPILER} "-DGENERATOR=${CMAKE_GENERATOR}"
           -P ${PROJECT_SOURCE_DIR}/tests/project/package/newer_wireshark.cmake)
  add_test(NAME package_fetch COMMAND ${PROJECT_SOURCE_DIR}/tests/project/package/fetch.sh)
  set_tests_properties(package_fetch PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 900 LABELS slow)
endif()

add_test(NAME apt_lock COMMAND ${PROJECT_SOURCE_DIR}/tests/project/package/apt_lock.sh)
set_tests_properties(apt_lock PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 120)
