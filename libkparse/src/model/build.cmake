# SPDX-License-Identifier: MIT
# Knows the present state of clients and clusters.
kparse_unit(model model kparse)

# model/error_code.h has a constant for each of Kafka's error codes. It is private, because Kafka renames errors.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS schema/errors.k)
file(STRINGS schema/errors.k error_codes REGEX "^ +-?[0-9]+ +[A-Z]")
list(TRANSFORM error_codes REPLACE "^ +([-0-9]+) +([A-Z0-9_]+).*" "\\2 = \\1")
list(TRANSFORM error_codes TOLOWER)
list(JOIN error_codes ",\n  " error_codes)
file(CONFIGURE OUTPUT ${generated}/model/error_code.h @ONLY CONTENT [[
// Generated from schema/errors.k.
#pragma once
#include <cstdint>
namespace kparse::error_code {
inline constexpr std::int16_t @error_codes@;
}
]])
