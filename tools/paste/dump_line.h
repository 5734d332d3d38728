// SPDX-License-Identifier: MIT
// One line of a hex dump: an offset, groups of digits, and perhaps the same bytes as text.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "paste/characters.h"

namespace kparse::cli {

struct DumpLine {
  std::size_t number = 0;
  std::string_view prefix;  ///< What a logger, a CI system or a quotation has put before the offset.
  std::string_view offset;
  bool marked = false;      ///< A colon or a bar follows the offset.
  bool indented = false;    ///< Wireshark's Follow TCP Stream indents what the server sent.
  bool after_star = false;  ///< The line before it is repeated up to this offset.
  std::size_t width = 0;    ///< Digits in a group.
  std::string bytes;        ///< In the order of the digits.
  bool has_text = false;    ///< A text column confirms that order.

  /// The bytes in a group. Only od, whose offsets have seven digits, prints octal.
  [[nodiscard]] std::size_t word_size() const noexcept {
    return width == 6 && offset.size() == 7 ? 2 : std::max<std::size_t>(width / 2, 1);
  }
};

/// Nothing unless all of `digits` are a number in that base.
[[nodiscard]] std::optional<std::uint64_t> number_in(std::string_view digits, int base) noexcept;

[[nodiscard]] constexpr bool may_be_offset(std::string_view digits) noexcept {
  return digits.size() >= 4 && digits.size() <= 16;
}

/// `text` has no prefix. The result points into it.
[[nodiscard]] std::optional<DumpLine> parse_dump_line(std::string_view text);

struct DumpLines {
  std::vector<DumpLine> lines;
  bool ends_in_star = false;
};

/// The lines of the dumps in a log, whatever precedes their offsets. Empty if none of them has a prefix.
[[nodiscard]] DumpLines find_prefixed_lines(std::string_view text);

}  // namespace kparse::cli
