// SPDX-License-Identifier: MIT
// A deflate stream without gzip's header (RFC 1951).
#pragma once

#include <cstdint>

#include "kparse/bytes.h"
#include "kparse/error.h"

namespace kparse {

/// Sets `size` to the length of the deflate stream that `in` starts with, and subtracts its output from `max_output`.
/// The output is written to `out`, if that is not null; it must have room for it.
[[nodiscard]] Error measure_deflate(Bytes in, std::uint64_t& max_output, std::size_t& size,
                                    char* out = nullptr) noexcept;

}  // namespace kparse
