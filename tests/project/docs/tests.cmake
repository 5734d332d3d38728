# SPDX-License-Identifier: MIT
# The manual against the product: console examples, links and paths, JSON members, and the C++ examples.
foreach(script examples references json_members)
  kparse_script_test(docs_${script} ${script}.py)
  if(TEST docs_${script})
    set_tests_properties(docs_${script} PROPERTIES ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)
  endif()
endforeach()

# The generated reference is current. Without the plugin or the C library, their pages are skipped.
if(TARGET kparse_command AND Python3_FOUND AND NOT KPARSE_SANITIZE)
  add_test(NAME docs_generated COMMAND Python3::Interpreter -B ${PROJECT_SOURCE_DIR}/tools/manual/generate.py --check
    $<TARGET_FILE:kparse_command> $<$<TARGET_EXISTS:kparse_plugin>:--plugin=${PROJECT_BINARY_DIR}/plugins/kparse.so>
    COMMAND_EXPAND_LISTS)
endif()

if(Python3_FOUND)
  add_test(NAME docs_meanings COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_LIST_DIR}/meanings_test.py)
  add_test(NAME docs_first_programs COMMAND Python3::Interpreter ${CMAKE_CURRENT_LIST_DIR}/first_programs.py
    ${CMAKE_CXX_COMPILER} -I${PROJECT_SOURCE_DIR}/libkparse/include -I${PROJECT_BINARY_DIR}/libkparse/generated/include)
endif()

# The C++ examples must compile. One file holds them all, so that the headers are parsed once.
block()
  file(GLOB pages CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/docs/library/*.md)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${pages})
  if(NOT TARGET kparse::analysis)
    list(FILTER pages EXCLUDE REGEX "/analysis.md$")
  endif()
  set(code "")
  foreach(page ${pages})
    file(READ ${page} rest)
    while(rest MATCHES "```cpp\n(([^`]|`[^`])*)```(.*)")
      set(rest "${CMAKE_MATCH_3}")
      string(LENGTH "${code}" place)  # Several examples are complete programs.
      string(REPLACE "int main(" "int main_at_${place}(" example "${CMAKE_MATCH_1}")
      string(APPEND code "${example}")
    endwhile()
  endforeach()
  if(code STREQUAL "")
    message(FATAL_ERROR "docs/library has no C++ example")
  endif()
  file(CONFIGURE OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/docs/examples.cpp CONTENT "@code@" @ONLY)
  add_library(docs_cpp_examples OBJECT ${CMAKE_CURRENT_BINARY_DIR}/docs/examples.cpp)
  target_link_libraries(docs_cpp_examples PRIVATE kparse::kparse)
  target_compile_options(docs_cpp_examples PRIVATE -O0)
endblock()
