// SPDX-License-Identifier: MIT
// Chooses between Produce requests that were given the same offset. That happens when a deposed leader still accepts
// writes, when a topic is recreated, when two clusters have a topic of one name, and on the two legs of a proxy.
#pragma once

#include <cstddef>
#include <cstdint>
#include <tuple>

namespace kparse::analysis::trace {

/// How many batches with overlapping offsets are compared.
inline constexpr std::ptrdiff_t max_origins = 64;

/// Where and when a Produce request or Fetch response was seen.
struct Sighting {
  std::uint32_t broker = 0;  ///< A hash of the broker's address.
  std::int64_t time_ns = 0;
};

/// True if the fetched record more likely came from request `a` than from `b`. A request to the broker that served the
/// fetch wins, then the latest one before the fetch.
[[nodiscard]] inline bool is_likelier_origin(const Sighting& a, const Sighting& b, const Sighting& fetch) noexcept {
  const auto rank = [&fetch](const Sighting& produce) {
    const bool before = produce.time_ns <= fetch.time_ns;
    return std::tuple{produce.broker == fetch.broker, before, before ? produce.time_ns : ~produce.time_ns};
  };
  return rank(a) > rank(b);
}

}  // namespace kparse::analysis::trace
