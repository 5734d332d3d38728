# SPDX-License-Identifier: MIT
# kparse_fmt: fmt's headers. Its definitions are part of kparse_analysis, so users need no fmt at link time or run time.
add_library(kparse_fmt INTERFACE)
if(NOT fmt_VERSION_MAJOR EQUAL 9)  # Each major version needs other definitions.
  target_link_libraries(kparse_fmt INTERFACE fmt::fmt-header-only)
  return()
endif()

target_include_directories(kparse_fmt SYSTEM INTERFACE $<TARGET_PROPERTY:fmt::fmt-header-only,INTERFACE_INCLUDE_DIRECTORIES>)
# With a namespace of its own, it does not clash with a program's copy of fmt.
target_compile_definitions(kparse_fmt INTERFACE
  "FMT_BEGIN_NAMESPACE=namespace fmt { inline namespace kparse_v9 {" "FMT_END_NAMESPACE=}}")
add_library(kparse_fmt_definitions OBJECT ${CMAKE_CURRENT_LIST_DIR}/definitions.cpp)
target_link_libraries(kparse_fmt_definitions PRIVATE kparse_fmt)
target_sources(kparse_analysis PRIVATE $<TARGET_OBJECTS:kparse_fmt_definitions>)
