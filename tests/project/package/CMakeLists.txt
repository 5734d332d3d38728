# SPDX-License-Identifier: MIT
# A project that knows nothing of kparse but its installed package.
cmake_minimum_required(VERSION 4.4)
project(user LANGUAGES CXX)
find_package(kparse 0.1 REQUIRED COMPONENTS protocol tls)
add_executable(user user.cpp)
target_link_libraries(user PRIVATE kparse::protocol kparse::kparse)
add_executable(user_tls user_tls.cpp)
target_link_libraries(user_tls PRIVATE kparse::tls)
