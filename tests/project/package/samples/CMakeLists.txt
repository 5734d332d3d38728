# SPDX-License-Identifier: MIT
# Builds the programs beside this file, which are copies of samples/code, against the installed package.
cmake_minimum_required(VERSION 4.4)
project(samples LANGUAGES CXX)
find_package(kparse 0.1 REQUIRED COMPONENTS analysis serde)
file(GLOB sources *.cpp)
foreach(source ${sources})
  cmake_path(GET source STEM name)
  add_executable(${name} ${source})
  target_link_libraries(${name} PRIVATE kparse::analysis kparse::serde)
endforeach()
