// SPDX-License-Identifier: MIT
// Numbers as text, eight digits at a time. A line of `records` has eight numbers, and std::to_chars branches on the
// length of each.
#pragma once

#include <bit>
#include <charconv>
#include <cstdint>
#include <cstring>

#include "kparse/bytes.h"

namespace kparse {

inline constexpr std::size_t decimal_room = 20;  ///< bytes that write_decimal() may write to

/// Returns the end of the text.
[[gnu::always_inline]] inline char* write_decimal(char* to, std::uint64_t v) noexcept {
  constexpr std::uint64_t eight = 100'000'000;
  // A byte for each digit, the first on top: halves, quarters and eighths are divided side by side.
  const auto digits = [](std::uint64_t n) {
    n += n / 10'000 * (0x1'0000'0000 - 10'000);
    n += (n * 10'486 >> 20 & 0x7f'0000'007f) * (0x1'0000 - 100);
    return n + (n * 103 >> 10 & 0xf'000f'000f'000f) * (0x100 - 10);
  };
  const auto put = [&to](std::uint64_t d, int zeros) {
    d = d << 8 * zeros | 0x3030'3030'3030'3030;
    d = load_be<std::uint64_t>(reinterpret_cast<const std::uint8_t*>(&d));
    std::memcpy(to, &d, 8);
    to += 8 - zeros;
  };
  if (v < 10) {
    *to = static_cast<char>('0' + v);
    return to + 1;
  }
  if (v >= eight * eight) [[unlikely]]
    return std::to_chars(to, to + decimal_room, v).ptr;
  const std::uint64_t head = digits(v < eight ? v : v / eight);
  put(head, std::countl_zero(head | 1) / 8);
  if (v >= eight) put(digits(v % eight), 0);
  return to;
}

}  // namespace kparse
