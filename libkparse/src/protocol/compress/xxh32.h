// SPDX-License-Identifier: MIT
#pragma once

#include <cstdint>

#define XXH_INLINE_ALL  // so that no program has to link libxxhash
#include <xxhash.h>

#include "kparse/bytes.h"

namespace kparse {

/// xxHash32, seed 0 (liblz4 doesn't export the one that it holds). "abc" gives 32d153ff.
[[nodiscard]] inline std::uint32_t xxh32(Bytes in) noexcept { return XXH32(in.data(), in.size(), 0); }

[[nodiscard]] inline std::uint32_t load_le32(const std::uint8_t* at) noexcept {
  return __builtin_bswap32(load_be<std::uint32_t>(at));
}

}  // namespace kparse
