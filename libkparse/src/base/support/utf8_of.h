// SPDX-License-Identifier: MIT
#pragma once

#include <cstdint>
#include <string>

namespace kparse {

/// The UTF-8 of a code point, which may be a surrogate. It is too short to allocate.
[[nodiscard]] inline std::string utf8_of(std::uint32_t code) {
  const int tail = code < 0x80 ? 0 : code < 0x800 ? 1 : code < 0x10000 ? 2 : 3;
  std::string bytes(1, static_cast<char>(tail == 0 ? code : 0xff80U >> tail | code >> 6 * tail));
  for (int shift = 6 * tail - 6; shift >= 0; shift -= 6) bytes += static_cast<char>(0x80 | (code >> shift & 0x3f));
  return bytes;
}

}  // namespace kparse
