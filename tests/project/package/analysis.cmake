# SPDX-License-Identifier: MIT
# The part of check.cmake for kparse::analysis: its installed headers, and all samples.

# Each header compiles alone. Debian puts the private dependencies on the default include path, so the compiler's list
# of included files has to show that they are not used.
file(GLOB headers ${prefix}/include/kparse/analysis.h ${prefix}/include/kparse/analysis/*.h)
if(NOT headers)
  message(FATAL_ERROR "no header of kparse::analysis is installed")
endif()
foreach(header ${headers})
  file(WRITE ${box}/header.cpp "#include \"${header}\"\n")
  run(${CXX} -std=c++20 -Wall -Wextra -Werror -fsyntax-only -I${prefix}/include -MD -MF header.d header.cpp)
  file(READ ${box}/header.d included)
  if(included MATCHES "/(absl|rapidjson|openssl|pcap)/[^ ]*|/(zlib|zstd|pcap)\\.h")
    message(FATAL_ERROR "${header} includes ${CMAKE_MATCH_0}")
  endif()
endforeach()

include(${SOURCE}/../samples/samples.cmake)
function(check_sample name program)
  run(${CMAKE_COMMAND} -E chdir ${SOURCE}/../../.. ${CMAKE_COMMAND} -DPROGRAM=${program} -DINPUT=${${name}_input}
      -DEXPECTED=${SOURCE}/../samples/${name}.txt -P ${SOURCE}/../samples/compare.cmake)
endfunction()

# Copies, so that no relative include can reach the source tree.
file(COPY ${sample_sources} ${SOURCE}/samples/CMakeLists.txt DESTINATION ${box}/samples)
run(${CMAKE_COMMAND} -G "${GENERATOR}" -S ${box}/samples -B ${box}/samples/build -DCMAKE_PREFIX_PATH=${prefix}
    -DCMAKE_CXX_COMPILER=${CXX})
run(${CMAKE_COMMAND} --build ${box}/samples/build --parallel 2)
foreach(name ${sample_names})
  check_sample(${name} ${box}/samples/build/${name})
  list(TRANSFORM ${name}_library REPLACE "^(protocol|analysis|serde)$" "kparse-\\1" OUTPUT_VARIABLE package)
  run(pkg-config --cflags --libs ${package})
  separate_arguments(flags UNIX_COMMAND "${out}")
  run(${CXX} -std=c++20 samples/${name}.cpp -o samples/${name} ${flags})
  check_sample(${name} ${box}/samples/${name})
endforeach()
