// SPDX-License-Identifier: MIT
// The dissectors' fields that serve every API, such as kparse.offset, and the rules that say where each occurs.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "model.h"

namespace kschema {

struct ShortName {
  std::string_view name;
  std::string_view label;
  std::string_view type;     ///< A type of the schema. An integer type also takes the narrower ones.
  std::string_view sources;  ///< Separated by blanks: a field's name, `*` and the end of a name, or `@` and a mark.
  std::string_view help;
};

/// At most 32.
std::span<const ShortName> short_names();
/// One bit for each of short_names().
std::uint32_t short_names_of(const Field& field);

}  // namespace kschema
