// SPDX-License-Identifier: MIT
// The outline of a JSON text, found without parsing it.
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

namespace kparse::cli {

/// The position of the quote that ends the string which starts at `open`, or the size of the text.
[[nodiscard]] inline std::size_t closing_quote(std::string_view text, std::size_t open) noexcept {
  for (std::size_t at = open; (at = text.find('"', at + 1)) != text.npos;) {
    const std::size_t backslashes = at - 1 - text.find_last_not_of('\\', at - 1);
    if (backslashes % 2 == 0) return at;
  }
  return text.size();
}

/// Calls `visit` with the position of each bracket or brace outside strings, and the depth after it.
template <class Visit>
void for_each_bracket(std::string_view text, Visit visit) {
  int depth = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (c == '"') {
      i = closing_quote(text, i);
    } else if (c == '[' || c == '{') {
      visit(i, ++depth);
    } else if (c == ']' || c == '}') {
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
