// SPDX-License-Identifier: MIT
// The matcher for filters and file names. dissector/lua/wildcards.lua has the same rules for filters.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string_view>

#include <utf8/unchecked.h>

namespace kparse::platform {

enum class Brackets : std::uint8_t {
  literal,  ///< In filters.
  sets,     ///< In file names, and where no name has brackets: [a-z] and [!a-z], but not [:digit:].
};

namespace wildcards {

/// Removes a UTF-8 character, or one byte if none begins here. `text` must not be empty.
inline std::string_view take_character(std::string_view& text) noexcept {
  std::size_t size = 1;
  if (static_cast<unsigned char>(text[0]) >= 0x80) {
    for (std::size_t n = std::min<std::size_t>(text.size(), 4); n > 1; --n)
      if (utf8::is_valid(text.data(), text.data() + n)) size = n;
  }
  const std::string_view character = text.substr(0, size);
  text.remove_prefix(size);
  return character;
}

/// The bytes of UTF-8 characters sort like their code points, so they need no decoding.
inline bool is_in_set(std::string_view set, std::string_view character) noexcept {
  while (!set.empty()) {
    const std::string_view first = take_character(set);
    const bool is_range = set.size() > 1 && set.front() == '-';
    if (is_range) set.remove_prefix(1);
    const std::string_view last = is_range ? take_character(set) : first;
    if (first <= character && character <= last) return true;
  }
  return false;
}

/// Removes the first element of the pattern and what it is compared with, and returns whether they match.
inline bool take_match(std::string_view& pattern, std::string_view& text, Brackets brackets) noexcept {
  const char wanted = pattern.front();
  if (wanted == '[' && brackets == Brackets::sets) {
    const bool negated = pattern.starts_with("[!") || pattern.starts_with("[^");
    const std::size_t start = negated ? 2 : 1;
    if (const std::size_t end = pattern.find(']', start + 1); end != std::string_view::npos) {
      const bool found = is_in_set(pattern.substr(start, end - start), take_character(text));
      pattern.remove_prefix(end + 1);
      return found != negated;
    }
  }
  pattern.remove_prefix(1);
  if (wanted == '?') return !take_character(text).empty();
  const bool same = wanted == text.front();
  text.remove_prefix(1);
  return same;
}

}  // namespace wildcards

/// `*` stands for any bytes. `?` stands for one UTF-8 character, or for one byte that begins none. Case matters, and
/// there are no escapes.
[[nodiscard]] inline bool matches_wildcards(std::string_view pattern, std::string_view text,
                                            Brackets brackets = Brackets::literal) noexcept {
  // After a mismatch only the last star need take more, so the time is not exponential.
  std::string_view after_star, text_at_star;
  while (!text.empty()) {
    if (!pattern.empty() && pattern.front() == '*') {
      pattern.remove_prefix(1);
      if (pattern.empty()) return true;
      after_star = pattern;
      text_at_star = text;
    } else if (pattern.empty() || !wildcards::take_match(pattern, text, brackets)) {
      if (text_at_star.empty()) return false;
      // A byte of binary data may be sought anywhere, but no wildcard may begin inside a character.
      if (after_star.front() == '?' || after_star.front() == '[')
        wildcards::take_character(text_at_star);
      else
        text_at_star.remove_prefix(1);
      pattern = after_star;
      text = text_at_star;
    }
  }
  return pattern.find_first_not_of('*') == std::string_view::npos;
}

}  // namespace kparse::platform
