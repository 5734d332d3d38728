// SPDX-License-Identifier: MIT
// The outline of a JSON text, found without parsing it.
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

namespace kparse::cli {

/// Calls `visit` with the position of each bracket or brace outside strings, and the depth after it.
template <class Visit>
void for_each_bracket(std::string_view text, Visit visit) {
  int depth = 0;
  bool quoted = false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (quoted && c == '\\') {
      ++i;
    } else if (c == '"') {
      quoted = !quoted;
    } else if (!quoted && (c == '[' || c == '{')) {
      visit(i, ++depth);
    } else if (!quoted && (c == ']' || c == '}')) {
      visit(i, --depth);
    }
  }
}

/// Splits `text` after each outermost object or array, without validating it. A rest that is not blank comes last.
[[nodiscard]] inline std::vector<std::string_view> split_json_values(std::string_view text) {
  std::vector<std::string_view> values;
  std::size_t start = 0;
  for_each_bracket(text, [&](std::size_t at, int depth) {
    if (depth != 0) return;
    values.push_back(text.substr(start, at + 1 - start));
    start = at + 1;
  });
  if (text.find_first_not_of(" \t\r\n", start) != text.npos) values.push_back(text.substr(start));
  return values;
}

}  // namespace kparse::cli
