// SPDX-License-Identifier: MIT
// Searches for characters. A paste can have many megabytes, and each form scans it, so these avoid a call or a branch
// for each character.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <string_view>

#include "kparse/convert.h"

namespace kparse::cli {

class CharacterSet {
 public:
  explicit constexpr CharacterSet(std::string_view members) noexcept {
    for (const char c : members) has_[static_cast<std::uint8_t>(c)] = true;
  }
  [[nodiscard]] constexpr bool operator()(char c) const noexcept { return has_[static_cast<std::uint8_t>(c)]; }
  /// As find_first_of().
  [[nodiscard]] constexpr std::size_t find_in(std::string_view text, std::size_t from = 0) const noexcept {
    for (std::size_t at = from; at < text.size(); ++at)
      if ((*this)(text[at])) return at;
    return std::string_view::npos;
  }

 private:
  std::array<bool, 256> has_{};
};

inline constexpr CharacterSet quote_marks("'\"");

/// The fastest test for a few characters that are seldom there.
[[nodiscard]] constexpr bool has_any_of(std::string_view text, std::string_view characters) noexcept {
  return std::ranges::any_of(characters, [text](char c) { return text.find(c) != std::string_view::npos; });
}

inline constexpr auto hex_digit_values = [] {
  std::array<std::int8_t, 256> values{};
  for (std::size_t c = 0; c < values.size(); ++c)
    values[c] = static_cast<std::int8_t>(hex_digit_value(static_cast<char>(c)));
  return values;
}();

inline constexpr auto is_hex_digit = [](char c) noexcept {
  return hex_digit_values[static_cast<std::uint8_t>(c)] >= 0;
};

/// Removes and returns the leading hex digits.
constexpr std::string_view take_hex_digits(std::string_view& text) noexcept {
  constexpr std::size_t block = 32;
  // Compilers test a whole block at once, which they cannot do with a table.
  const auto all_hex = [](const char* at) {
    std::uint8_t others = 0;
    for (std::size_t i = 0; i < block; ++i)
      others |= static_cast<std::uint8_t>(static_cast<std::uint8_t>(at[i] - '0') > 9) &
                static_cast<std::uint8_t>(static_cast<std::uint8_t>((at[i] | 0x20) - 'a') > 5);
    return others == 0;
  };
  std::size_t size = 0;
  while (size < text.size() && is_hex_digit(text[size])) {
    if (++size != block) continue;
    while (size + block <= text.size() && all_hex(&text[size])) size += block;
  }
  const std::string_view digits(text.data(), size);
  text.remove_prefix(size);
  return digits;
}

/// Both must be hex digits.
[[nodiscard]] constexpr char byte_of_digits(char high, char low) noexcept {
  return static_cast<char>(hex_digit_values[static_cast<std::uint8_t>(high)] << 4 |
                           hex_digit_values[static_cast<std::uint8_t>(low)]);
}

}  // namespace kparse::cli
