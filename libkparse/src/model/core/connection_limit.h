// SPDX-License-Identifier: MIT
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "model/core/budget.h"

namespace kparse::model {

/// How many open connections a budget of so many bytes allows.
[[nodiscard]] inline std::size_t open_connection_limit(std::uint64_t memory_budget) noexcept {
  constexpr std::size_t at_default = 120'000;  // Each takes about 8 KiB in the full report.
  constexpr std::size_t least = 2'048;         // More than TcpOptions::linger_packets can keep after their end.
  return std::max(Budget::of_bytes(memory_budget).rows(at_default), least);
}

}  // namespace kparse::model
