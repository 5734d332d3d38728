// SPDX-License-Identifier: MIT
// What the gzip readers on ISA-L and on zlib have in common.
#pragma once

#include <cstddef>
#include <cstdint>

#include "protocol/compress/output.h"

namespace kparse {

/// A header and a trailer.
inline constexpr std::size_t smallest_gzip_member = 18;

/// Makes room for the size that the last member states; nearly always there is just one. False without memory.
[[nodiscard]] inline bool reserve_for_gzip(Bytes in, Output& out) noexcept {
  if (in.size() < smallest_gzip_member) return true;
  std::uint32_t size = 0;
  for (std::size_t i = 0; i < 4; ++i) size |= std::uint32_t{in[in.size() - 4 + i]} << (8 * i);
  return out.hint(size, 64);
}

}  // namespace kparse
