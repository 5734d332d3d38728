# SPDX-License-Identifier: MIT
# The libraries can be configured without the command, and the core without what only kparse::analysis needs.
# cmake -DSOURCE=. -DBUILD=build/release -DCXX=c++ -DGENERATOR=Ninja -DANALYSIS=1 -P options.cmake
set(box ${BUILD}/package-options)

function(check_configuration installs_analysis)
  file(REMOVE_RECURSE ${box})
  execute_process(COMMAND ${CMAKE_COMMAND} -G "${GENERATOR}" -S ${SOURCE} -B ${box} -DCMAKE_CXX_COMPILER=${CXX}
                          -DKPARSE_TOOLS=OFF -DCMAKE_DISABLE_FIND_PACKAGE_CLI11=ON ${ARGN}
                  OUTPUT_QUIET COMMAND_ERROR_IS_FATAL ANY)
  file(STRINGS ${box}/libkparse/cmake_install.cmake lines REGEX "libkparse_analysis")
  if((lines AND NOT installs_analysis) OR (installs_analysis AND NOT lines))
    message(FATAL_ERROR "with ${ARGN}, the install rules for kparse::analysis are: ${lines}")
  endif()
endfunction()

check_configuration(FALSE -DKPARSE_TESTS=OFF -DCMAKE_DISABLE_FIND_PACKAGE_absl=ON
                    -DCMAKE_DISABLE_FIND_PACKAGE_RapidJSON=ON -DCMAKE_DISABLE_FIND_PACKAGE_ZLIB=${ISAL}
                    -DCMAKE_DISABLE_FIND_PACKAGE_OpenSSL=ON)
if(ANALYSIS)
  check_configuration(TRUE -DKPARSE_TESTS=OFF -DKPARSE_ANALYSIS=ON)
endif()
file(REMOVE_RECURSE ${box})
