// SPDX-License-Identifier: MIT
// Bytes of a source that were read before a Window needed them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

namespace kparse::capture {

struct Piece {
  static constexpr std::size_t headroom = 68u << 10;  ///< for the part of a packet that the piece before ends in

  std::vector<std::uint8_t> buffer;  ///< may be exchanged for any other
  std::size_t size = 0;              ///< of what stands behind the headroom; 0: the source has ended

  /// Makes it just large enough for a piece of so many bytes.
  static void fit(std::vector<std::uint8_t>& any, std::size_t bytes) {
    if (any.size() != headroom + bytes) any = std::vector<std::uint8_t>(headroom + bytes);
  }
};

}  // namespace kparse::capture
