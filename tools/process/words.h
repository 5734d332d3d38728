// SPDX-License-Identifier: MIT
// Small helpers for text that was typed or pasted. They know only ASCII, and ignore the locale.
#pragma once

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/support/ascii.h"
#include "kparse/convert.h"

namespace kparse::cli {

[[nodiscard]] constexpr bool is_letter(char c) noexcept { return to_lower(c) >= 'a' && to_lower(c) <= 'z'; }

/// Removes `prefix` from `text` if it is there.
constexpr bool take_prefix(std::string_view& text, std::string_view prefix) noexcept {
  if (!text.starts_with(prefix)) return false;
  text.remove_prefix(prefix.size());
  return true;
}

/// Removes and returns the leading characters that pass `test`.
template <class Test>
constexpr std::string_view take_while(std::string_view& text, Test test) noexcept {
  const std::string_view run = text.substr(0, std::find_if_not(text.begin(), text.end(), test) - text.begin());
  text.remove_prefix(run.size());
  return run;
}

/// Removes a word and the space after it, and returns the word.
constexpr std::string_view take_word(std::string_view& text) noexcept {
  const std::string_view word = take_while(text, [](char c) { return c != ' '; });
  take_prefix(text, " ");
  return word;
}

/// Removes a line and returns it without its line feed.
constexpr std::string_view take_line(std::string_view& text) noexcept {
  const std::string_view line = text.substr(0, text.find('\n'));
  text.remove_prefix(std::min(line.size() + 1, text.size()));
  return line;
}

/// Pairs of hex digits, with white space anywhere.
[[nodiscard]] inline std::optional<std::vector<std::uint8_t>> parse_hex(std::string_view text) {
  std::string digits(text);
  std::erase_if(digits, [](char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n'; });
  std::vector<std::uint8_t> bytes(digits.size() / 2);
  if (!read_hex(digits, bytes.data())) return std::nullopt;
  return bytes;
}

}  // namespace kparse::cli
