// SPDX-License-Identifier: MIT
// A hash for saved files, which must be the same on every system.
// No library's hash can replace it, because stored files and shard numbers depend on its values.
#pragma once

#include <cstdint>
#include <string_view>

namespace kparse {

/// MurmurHash64A with the seed of libstdc++'s std::hash, whose values are in released files. libc++ has another hash.
[[nodiscard]] constexpr std::uint64_t stored_hash(std::string_view text) noexcept {
  constexpr std::uint64_t factor = 0xc6a4a7935bd1e995;
  const auto fold = [](std::uint64_t value) { return value ^ value >> 47; };
  std::uint64_t hash = 0xc70f6907 ^ text.size() * factor;
  for (std::size_t at = 0; at < text.size(); at += 8) {
    const std::string_view piece = text.substr(at, 8);
    std::uint64_t word = 0;
    for (std::size_t i = piece.size(); i-- > 0;) word = word << 8 | static_cast<std::uint8_t>(piece[i]);
    hash = (hash ^ (piece.size() == 8 ? fold(word * factor) * factor : word)) * factor;
  }
  return fold(fold(hash) * factor);
}

}  // namespace kparse
