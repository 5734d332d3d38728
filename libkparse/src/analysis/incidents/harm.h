// SPDX-License-Identifier: MIT
// The kinds of harm, by which one incident claims another as its effect.
#pragma once

#include <cstdint>

namespace kparse::analysis::incidents::harm {

/// A set of the following bits.
using Kinds = std::uint32_t;

// What analysis/harm measures, whatever the cause.
inline constexpr Kinds waits = 1U << 0;        ///< Responses are slow or absent.
inline constexpr Kinds retries = 1U << 1;      ///< Errors that come from the state of the cluster.
inline constexpr Kinds rejections = 1U << 2;   ///< Errors that come from a request, a permission or a setting.
inline constexpr Kinds connections = 1U << 3;  ///< They end without useful work.
inline constexpr Kinds dead_path = 1U << 4;
inline constexpr Kinds slow_path = 1U << 5;
inline constexpr Kinds lag = 1U << 6;
inline constexpr Kinds repeats = 1U << 7;  ///< A consumer keeps returning to one offset.
inline constexpr Kinds lost_records = 1U << 8;
inline constexpr Kinds load = 1U << 9;
inline constexpr Kinds measured = (1U << 10) - 1;

// What detectors find, but measured harm may explain.
inline constexpr Kinds stuck_client = 1U << 10;
inline constexpr Kinds stuck_broker = 1U << 11;
inline constexpr Kinds lost_packets = 1U << 12;

/// What follows when requests do not get through in time.
inline constexpr Kinds of_delay = waits | retries | lag | load;

}  // namespace kparse::analysis::incidents::harm
