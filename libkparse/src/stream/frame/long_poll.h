// SPDX-License-Identifier: MIT
// Tells a broker that had no data from a slow one.
#pragma once

#include <cstdint>

namespace kparse {

/// Whether the response to a Fetch-like request came much later than the wait that the request allowed: by more than
/// half of that wait, and at least 50 ms.
[[nodiscard]] constexpr bool exceeds_wait(std::int32_t max_wait_ms, std::int64_t latency_ns) noexcept {
  constexpr std::int64_t least_margin_ns = 50'000'000;
  const std::int64_t allowed_ns = max_wait_ms > 0 ? std::int64_t{max_wait_ms} * 1'000'000 : 0;
  return latency_ns >= allowed_ns + (allowed_ns / 2 > least_margin_ns ? allowed_ns / 2 : least_margin_ns);
}

/// Whether the response to a Fetch-like request is an empty long poll: it has no records, it came after at least nine
/// tenths of the wait that the request allowed, and it does not exceed that wait. Its latency says nothing about the
/// broker's speed.
[[nodiscard]] constexpr bool is_empty_long_poll(std::int32_t max_wait_ms, std::int64_t latency_ns,
                                                bool has_records) noexcept {
  const std::int64_t allowed_ns = std::int64_t{max_wait_ms} * 1'000'000;
  return !has_records && allowed_ns > 0 && latency_ns >= allowed_ns - allowed_ns / 10 &&
         !exceeds_wait(max_wait_ms, latency_ns);
}

}  // namespace kparse
