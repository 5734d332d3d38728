// SPDX-License-Identifier: MIT
// The hash functions with which common clients choose a partition for a key.
#pragma once

#include <cstdint>
#include <string_view>

#include "kparse/bytes.h"

namespace kparse::lint {

/// A set of partitioners, one bit each.
using Partitioners = std::uint8_t;
inline constexpr Partitioners all_partitioners = 0xff;

/// Those that send `key` to `partition` in a topic with `count` partitions. None if `count` is 0.
[[nodiscard]] Partitioners partitioners_for(Bytes key, std::int32_t partition, std::int32_t count) noexcept;
/// The name of the set's only member, or "" if it has none or several. The text is static.
[[nodiscard]] std::string_view partitioner_name(Partitioners set) noexcept;

}  // namespace kparse::lint
