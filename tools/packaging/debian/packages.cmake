# SPDX-License-Identifier: MIT
# The Debian packages. `cpack` in the build folder builds what is missing, and writes them there.

# Security updates of the system's libraries must reach the packaged command, so it links none of them statically.
add_executable(kparse_packaged_command EXCLUDE_FROM_ALL)
set_target_properties(kparse_packaged_command PROPERTIES OUTPUT_NAME kparse KPARSE_SYSTEM_LIBRARIES ON SKIP_BUILD_RPATH ON
  RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/debian)
target_link_libraries(kparse_packaged_command PRIVATE kparse_main)
kparse_link_optimised_units_first(kparse_packaged_command)
target_link_options(kparse_packaged_command PRIVATE LINKER:--as-needed)
if(CMAKE_CXX_FLAGS MATCHES "-ffat-lto-objects")  # from tools/packaging/profile.sh
  target_link_options(kparse_packaged_command PRIVATE -flto -flto=auto -fuse-ld=bfd)  # -flto cancels -fno-lto
endif()
add_custom_target(kparse_package_contents)
add_dependencies(kparse_package_contents kparse_packaged_command kparse_manual kparse_c kparse_shared kparse_tls_shared
  kparse_protocol_shared kparse_analysis_shared kparse_serde_shared)

set(CPACK_KPARSE_BUILD ${PROJECT_BINARY_DIR})
set(CPACK_KPARSE_SOURCE ${PROJECT_SOURCE_DIR})
set(CPACK_KPARSE_STRIP ${CMAKE_STRIP})
set(CPACK_INSTALL_COMMANDS "\"${CMAKE_COMMAND}\" --build \"${PROJECT_BINARY_DIR}\" --target kparse_package_contents")
set(CPACK_PRE_BUILD_SCRIPTS ${CMAKE_CURRENT_LIST_DIR}/finish.cmake)
set(CPACK_POST_BUILD_SCRIPTS ${CMAKE_CURRENT_LIST_DIR}/repack.cmake)
set(CPACK_GENERATOR DEB)
set(CPACK_VERBATIM_VARIABLES ON)
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "Kafka wire protocol analyser")
set(KPARSE_MAINTAINER "The kparse authors <noreply@example.org>" CACHE STRING "The maintainer of the Debian packages")
set(CPACK_PACKAGE_CONTACT ${KPARSE_MAINTAINER})
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
set(CPACK_COMPONENTS_ALL "")

# kparse_package(NAME SECTION DESCRIPTION COMPONENTS component... [DEPENDS package...] [SHLIBS library...])
# The libraries that a file links are added to DEPENDS. SHLIBS are sonames, as "libkparse 0.2".
function(kparse_package name section description)
  cmake_parse_arguments(arg "" "" "COMPONENTS;DEPENDS;SHLIBS" ${ARGN})
  list(GET arg_COMPONENTS 0 group)
  string(TOUPPER ${group} GROUP)
  foreach(component ${arg_COMPONENTS})
    string(TOUPPER ${component} COMPONENT)
    set(CPACK_COMPONENT_${COMPONENT}_GROUP ${group} PARENT_SCOPE)
  endforeach()
  set(CPACK_COMPONENTS_ALL ${CPACK_COMPONENTS_ALL} ${arg_COMPONENTS} PARENT_SCOPE)
  list(JOIN arg_DEPENDS ", " depends)
  set(CPACK_DEBIAN_${GROUP}_PACKAGE_NAME ${name} PARENT_SCOPE)
  set(CPACK_DEBIAN_${GROUP}_PACKAGE_SECTION ${section} PARENT_SCOPE)
  set(CPACK_DEBIAN_${GROUP}_PACKAGE_SOURCE kparse PARENT_SCOPE)
  set(CPACK_DEBIAN_${GROUP}_PACKAGE_DEPENDS "${depends}" PARENT_SCOPE)
  set(CPACK_DEBIAN_${GROUP}_DESCRIPTION "kparse decodes the traffic of Apache Kafka, and names the causes of its\ntroubles.\n\n${description}" PARENT_SCOPE)
  if(arg_SHLIBS)
    set(control ${PROJECT_BINARY_DIR}/debian/${name})
    list(TRANSFORM arg_SHLIBS APPEND " ${name} (>= ${PROJECT_VERSION})\n")
    string(JOIN "" shlibs ${arg_SHLIBS})
    file(WRITE ${control}/shlibs "${shlibs}")
    file(WRITE ${control}/triggers "activate-noawait ldconfig\n")
    set(CPACK_DEBIAN_${GROUP}_PACKAGE_CONTROL_EXTRA ${control}/shlibs ${control}/triggers PARENT_SCOPE)
  endif()
endfunction()

set(abi ${PROJECT_VERSION_MAJOR}.${PROJECT_VERSION_MINOR})
set(same "(= ${PROJECT_VERSION})")
set(loaded_on_demand libpcap0.8 libarchive13 "libcurl4 | libcurl3-gnutls")
kparse_package(kparse net "This package has the command, which reads captures and network interfaces."
  COMPONENTS command DEPENDS ${loaded_on_demand})
kparse_package(libkparse${abi} libs "This package has the shared C++ libraries."
  COMPONENTS library DEPENDS ${loaded_on_demand}
  SHLIBS "libkparse ${abi}" "libkparse_protocol ${abi}" "libkparse_tls ${abi}"
         "libkparse_analysis ${abi}" "libkparse_serde ${abi}")
kparse_package(libkparse-c1 libs "This package has the shared library with the C interface."
  COMPONENTS c_library DEPENDS ${loaded_on_demand} SHLIBS "libkparse_c 1")
set(links library_links)
if(BUILD_SHARED_LIBS)
  set(links "")
endif()
set(http_package "")
if(KPARSE_HTTP_LIBRARY)
  string(REPLACE "_" "-" http_package lib${KPARSE_HTTP_LIBRARY}-dev)
endif()
kparse_package(libkparse-dev libdevel "This package has the headers, the static libraries, and the files for CMake\nand pkg-config."
  COMPONENTS development ${links}
  DEPENDS "libkparse${abi} ${same}" "libkparse-c1 ${same}" pkgconf libisal-dev libsnappy-dev liblz4-dev libzstd-dev zlib1g-dev
          libssl-dev libabsl-dev libutf8proc-dev ${http_package} libprotobuf-dev)
if(TARGET kparse_plugin)
  add_dependencies(kparse_package_contents kparse_plugin)
  kparse_package(kparse-wireshark net "This package has the Wireshark plugin, its profile, and the extcap of\nthe proxy."
    COMPONENTS plugin DEPENDS "kparse ${same}" "tshark | wireshark")
endif()

include(CPack)
