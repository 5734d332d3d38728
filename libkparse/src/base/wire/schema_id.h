// SPDX-License-Identifier: MIT
// Tells the prefix of a schema registry from the numbers, lengths and times that look like it.
#pragma once

#include "base/support/saturate.h"
#include "kparse/bytes.h"

namespace kparse {

[[nodiscard]] inline bool is_plausible_schema_id(std::int64_t id) noexcept { return id >= 1 && id <= 10'000'000; }

/// The record's time, to a month, as an int64 that begins at one of the first bytes; where it isn't known, any time
/// from 2010 to 2040.
[[nodiscard]] inline bool holds_time(Bytes v, std::int64_t timestamp) noexcept {
  constexpr std::int64_t day_ms = 86'400'000;
  const bool known = timestamp > 0;
  const std::int64_t from = known ? timestamp - 30 * day_ms : 1'262'304'000'000;
  const std::int64_t to = known ? saturated_sum(timestamp, 30 * day_ms) : 2'208'988'800'000;
  for (std::size_t at = 0; at <= 4 && at + 8 <= v.size(); ++at) {
    const auto t = load_be<std::int64_t>(v.data() + at);
    if (t >= from && t <= to) return true;
  }
  return false;
}

enum class SchemaIdIs : std::uint8_t {
  absent,
  unlikely,  ///< The bytes are rather a time, or a string with its length.
  possible,  ///< They may be a 64-bit integer as well.
  likely
};

/// `timestamp` is that of the record in ms, or -1.
[[nodiscard]] inline SchemaIdIs judge_schema_id(Bytes v, std::int64_t timestamp) noexcept {
  if (v.size() < 5 || v[0] != 0 || !is_plausible_schema_id(load_be<std::int32_t>(v.data() + 1)))
    return SchemaIdIs::absent;
  if (load_be<std::uint32_t>(v.data()) == v.size() - 4 || holds_time(v, v.size() == 8 ? -1 : timestamp))
    return SchemaIdIs::unlikely;
  return v.size() == 8 ? SchemaIdIs::possible : SchemaIdIs::likely;
}

}  // namespace kparse
