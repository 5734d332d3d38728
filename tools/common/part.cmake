# SPDX-License-Identifier: MIT
# The options and the commands that the bindings use too.
file(GLOB sources CONFIGURE_DEPENDS common/options/*.cpp common/commands/*.cpp)
add_library(kparse_tool_shared STATIC ${sources})
target_include_directories(kparse_tool_shared PUBLIC ${PROJECT_SOURCE_DIR}/tools)
target_link_libraries(kparse_tool_shared PUBLIC kparse_encode kparse_tool_lint kparse_tool_live kparse_tool_paste kparse_serde
  PRIVATE CLI11::CLI11)
# CLI11 takes long to compile, and its one user seldom changes.
set_source_files_properties(common/options/command_line.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
