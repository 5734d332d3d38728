# SPDX-License-Identifier: MIT
# cmake -DSOURCE=tests/project/package -DBUILD=build/release -DCXX=c++ -DGENERATOR=Ninja -DVERSION=0.2.0 -DANALYSIS=1 -DISAL=1 -P check.cmake
set(box ${BUILD}/package-test)
set(prefix ${box}/prefix)
file(REMOVE_RECURSE ${box})
file(MAKE_DIRECTORY ${box})

function(run)
  execute_process(COMMAND ${ARGN} WORKING_DIRECTORY ${box} RESULT_VARIABLE status OUTPUT_VARIABLE out ERROR_VARIABLE out)
  if(NOT status EQUAL 0)
    message(FATAL_ERROR "${ARGN}\n${out}\nstatus ${status}")
  endif()
  set(out "${out}" PARENT_SCOPE)
endfunction()

function(run_program program)
  run(${program})
  set(expected "ApiVersions errorCode\n")
  if(program MATCHES "tls")
    set(expected "handshake_failure TLS_AES_128_GCM_SHA256\n")
  endif()
  if(NOT out STREQUAL expected)
    message(FATAL_ERROR "${program} printed: ${out}")
  endif()
endfunction()

# The list of a real installation from this build folder must survive the test.
set(manifest ${BUILD}/install_manifest.txt)
if(EXISTS ${manifest})
  file(RENAME ${manifest} ${box}/real_manifest.txt)
endif()
run(${CMAKE_COMMAND} --install ${BUILD} --prefix ${box}/installed)
file(RENAME ${manifest} ${box}/install_manifest.txt)
if(EXISTS ${box}/real_manifest.txt)
  file(RENAME ${box}/real_manifest.txt ${manifest})
endif()
file(RENAME ${box}/installed ${prefix})  # All that follows uses a tree that has been moved.

# The generator that built the library: a machine without make has no default one.
run(${CMAKE_COMMAND} -G "${GENERATOR}" -S ${SOURCE} -B ${box}/build -DCMAKE_PREFIX_PATH=${prefix} -DCMAKE_CXX_COMPILER=${CXX}
    -DCMAKE_DISABLE_FIND_PACKAGE_absl=ON -DCMAKE_DISABLE_FIND_PACKAGE_ZLIB=${ISAL})  # only kparse::analysis needs these
run(${CMAKE_COMMAND} --build ${box}/build)
run_program(${box}/build/user)
run_program(${box}/build/user_tls)

file(GLOB_RECURSE pc ${prefix}/kparse.pc)
cmake_path(GET pc PARENT_PATH pc_dir)
set(ENV{PKG_CONFIG_PATH} ${pc_dir})
set(ENV{LD_LIBRARY_PATH} ${pc_dir}/..)  # for BUILD_SHARED_LIBS
run(pkg-config --modversion kparse)
if(NOT out STREQUAL "${VERSION}\n")
  message(FATAL_ERROR "pkg-config says version ${out}")
endif()
run(pkg-config --cflags --libs kparse)
separate_arguments(flags UNIX_COMMAND "${out}")
run(${CXX} -std=c++20 ${SOURCE}/user.cpp -o by-pkg-config ${flags})
run_program(${box}/by-pkg-config)
run(pkg-config --cflags --libs kparse-tls)
separate_arguments(flags UNIX_COMMAND "${out}")
run(${CXX} -std=c++20 ${SOURCE}/user_tls.cpp -o tls-by-pkg-config ${flags})
run_program(${box}/tls-by-pkg-config)

run(pkg-config --print-requires --print-requires-private kparse kparse-tls)
if(out MATCHES "absl|analysis" OR (out MATCHES "zlib" AND out MATCHES "libisal"))
  message(FATAL_ERROR "the core requires: ${out}")
endif()

if(ANALYSIS)
  include(${SOURCE}/analysis.cmake)
endif()

if(EXISTS ${prefix}/bin/kparse)
  run(${prefix}/bin/kparse --version)
  if(NOT out MATCHES "^kparse ${VERSION}\n")
    message(FATAL_ERROR "kparse --version: ${out}")
  endif()
endif()

file(RENAME ${prefix} ${box}/installed)
run(${CMAKE_COMMAND} -DBUILD=${box} -P ${SOURCE}/../../../tools/cmake/uninstall.cmake)
file(GLOB_RECURSE left LIST_DIRECTORIES true RELATIVE ${box}/installed ${box}/installed/*)
list(FILTER left INCLUDE REGEX "kparse|Kafka|\\.[a-z1]+$")
list(FILTER left EXCLUDE REGEX "vendor_completions.d$")
if(left)
  message(FATAL_ERROR "the target uninstall has left: ${left}")
endif()
