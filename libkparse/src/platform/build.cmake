# SPDX-License-Identifier: MIT
# What differs between systems. Each header is implemented beside it, or in both posix/ and windows/.
set(system posix)
if(WIN32)
  set(system windows)
endif()

function(kparse_platform_library name folder)
  file(GLOB sources CONFIGURE_DEPENDS ${folder}/*.cpp ${folder}/${system}/*.cpp)
  add_library(${name} STATIC ${sources})
  target_link_libraries(${name} PUBLIC kparse_private ${ARGN})
  if(WIN32)
    target_compile_definitions(${name} PRIVATE NOMINMAX=1 WIN32_LEAN_AND_MEAN)
  endif()
endfunction()

kparse_platform_library(kparse_platform src/platform)
target_sources(kparse PRIVATE $<TARGET_OBJECTS:kparse_platform>)
# Objects of their own, so that a program which only follows connections links neither files nor threads.
set_source_files_properties(src/platform/addresses.cpp src/platform/scheduling.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
if(WIN32)
  target_link_libraries(kparse_platform PRIVATE ws2_32)
  target_link_libraries(kparse PRIVATE ws2_32)
endif()

# Signals, the terminal and the heap belong to the command, so no installed library has them.
if(KPARSE_TOOLS)
  kparse_platform_library(kparse_platform_process src/platform/process kparse_platform)
endif()

if(PROJECT_IS_TOP_LEVEL AND CMAKE_EXECUTABLE_FORMAT STREQUAL "ELF")
  kparse_unit(libstdcxx platform/libstdcxx kparse kparse_protocol)
endif()
