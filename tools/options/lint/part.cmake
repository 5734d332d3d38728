# SPDX-License-Identifier: MIT
# kparse lint and kparse rules: the catalogue, written; settings, configuration, baseline.
add_library(kparse_tool_lint STATIC
  common/lint/baseline.cpp common/lint/catalogue.cpp common/lint/catalogue_page.cpp common/lint/config.cpp common/lint/settings.cpp)
find_path(TOMLPLUSPLUS_INCLUDE toml++/toml.h REQUIRED)
target_include_directories(kparse_tool_lint PRIVATE SYSTEM ${TOMLPLUSPLUS_INCLUDE})
target_link_libraries(kparse_tool_lint PUBLIC kparse_tool_cli)
target_include_directories(kparse_tool_lint PUBLIC ${PROJECT_SOURCE_DIR}/tools)
