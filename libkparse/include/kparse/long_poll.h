// SPDX-License-Identifier: MIT
// Tells a broker that had no data from a slow one.
#pragma once

#include <cstdint>

namespace kparse {

/// Whether the response to a Fetch-like request is an empty long poll: it has no records, and it came after at least
/// nine tenths of the wait that the request allowed. Its latency says nothing about the broker's speed.
[[nodiscard]] constexpr bool is_empty_long_poll(std::int32_t max_wait_ms, std::int64_t latency_ns,
                                                bool has_records) noexcept {
  const std::int64_t allowed_ns = std::int64_t{max_wait_ms} * 1'000'000;
  return !has_records && allowed_ns > 0 && latency_ns >= allowed_ns - allowed_ns / 10;
}

}  // namespace kparse
