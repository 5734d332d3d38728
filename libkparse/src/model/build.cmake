# SPDX-License-Identifier: MIT
file(GLOB_RECURSE model_files CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_LIST_DIR} ${CMAKE_CURRENT_LIST_DIR}/*.cpp)
kparse_layer(model SOURCES ${model_files} USES session)

# model/error_code.h has a constant for each of Kafka's error codes. It is private, because Kafka renames errors.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS schema/errors.k)
file(STRINGS schema/errors.k error_codes REGEX "^ +-?[0-9]+ +[A-Z]")
list(TRANSFORM error_codes REPLACE "^ +([-0-9]+) +([A-Z0-9_]+).*" "\\2 = \\1")
list(TRANSFORM error_codes TOLOWER)
list(JOIN error_codes ",\n  " error_codes)
set(generated_model ${CMAKE_CURRENT_BINARY_DIR}/generated/include/model)
file(CONFIGURE OUTPUT ${generated_model}/error_code.h @ONLY CONTENT [[
// Generated from schema/errors.k.
#pragma once
#include <cstdint>
namespace kparse::error_code {
inline constexpr std::int16_t @error_codes@;
}
]])
