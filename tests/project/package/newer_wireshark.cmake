# SPDX-License-Identifier: MIT
# With a Wireshark that is newer than the tested ones, the plugin is built only on request.
# cmake -DSOURCE=. -DBUILD=build/release -DCXX=c++ -DGENERATOR=Ninja -P newer_wireshark.cmake
set(box ${BUILD}/newer-wireshark)
file(REMOVE_RECURSE ${box})

function(check_version version builds_plugin)
  file(WRITE ${box}/wireshark/WiresharkConfig.cmake "
    set(Wireshark_VERSION ${version})
    set(Wireshark_INSTALL_PREFIX /usr)
    set(Wireshark_PLUGIN_INSTALL_DIR /usr/lib/wireshark/plugins)
    add_library(epan INTERFACE IMPORTED)")
  execute_process(COMMAND ${CMAKE_COMMAND} -G "${GENERATOR}" -S ${SOURCE} -B ${box}/build -DCMAKE_CXX_COMPILER=${CXX}
                          -DKPARSE_TOOLS=OFF -DKPARSE_TESTS=OFF -DCMAKE_EXPORT_COMPILE_COMMANDS=ON
                          -DWireshark_DIR=${box}/wireshark ${ARGN}
                  OUTPUT_QUIET ERROR_VARIABLE said COMMAND_ERROR_IS_FATAL ANY)
  file(STRINGS ${box}/build/compile_commands.json compiled REGEX "kparse_plugin")
  if(builds_plugin AND NOT compiled)
    message(FATAL_ERROR "the plugin is not built for Wireshark ${version}: ${said}")
  elseif(NOT builds_plugin AND (compiled OR NOT said MATCHES "${version}.*KPARSE_PLUGIN_ANY_VERSION=ON"))
    message(FATAL_ERROR "the plugin must be left out for Wireshark ${version}, with a message: ${said}")
  endif()
endfunction()

check_version(4.6.99 TRUE)
check_version(4.7.0 FALSE)
check_version(5.0.0 FALSE)
check_version(5.0.0 TRUE -DKPARSE_PLUGIN_ANY_VERSION=ON)
file(REMOVE_RECURSE ${box})
