// SPDX-License-Identifier: MIT
// Views that print text without quotes must still tell it from a null.
#pragma once

#include <string_view>

namespace kparse::analysis {

/// Whether the text is empty, is "null", or looks like one of those in quotes.
[[nodiscard]] constexpr bool needs_quotes(std::string_view text) noexcept {
  while (text.size() >= 2 && text.front() == '"' && text.back() == '"') text = text.substr(1, text.size() - 2);
  return text.empty() || text == "null";
}

}  // namespace kparse::analysis
