# SPDX-License-Identifier: MIT
# A project that gets kparse from the git repository URL, or from the folder in FETCHCONTENT_SOURCE_DIR_KPARSE.
cmake_minimum_required(VERSION 4.4)
project(fetching_user LANGUAGES CXX)

include(FetchContent)
FetchContent_Declare(kparse GIT_REPOSITORY ${URL} GIT_TAG ${TAG})
FetchContent_MakeAvailable(kparse)
foreach(target kparse_command kparse_plugin kparse_analysis kparse_serde core_test uninstall)
  if(TARGET ${target})
    message(FATAL_ERROR "kparse has added the target ${target}")
  endif()
endforeach()

add_executable(request_headers request_headers.cpp)
target_link_libraries(request_headers PRIVATE kparse::protocol)
add_executable(protocol_first user.cpp)
target_link_libraries(protocol_first PRIVATE kparse::protocol kparse::kparse)
add_executable(protocol_last user.cpp)
target_link_libraries(protocol_last PRIVATE kparse::kparse kparse::protocol)
add_executable(user user.cpp)
target_link_libraries(user PRIVATE kparse::kparse)
install(TARGETS user)
