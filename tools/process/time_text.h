// SPDX-License-Identifier: MIT
// Times and durations in the forms that people type, and that kparse, Kafka's logs and Wireshark print.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace kparse::cli {

struct TypedTime {
  enum class Kind : std::uint8_t {
    absolute,      ///< `ns` counts from 1970.
    time_of_day,   ///< `ns` counts from midnight UTC. A time zone can make it negative, or more than a day.
    after_start,   ///< "+30s": `ns` counts from the first packet.
    before_end,    ///< "-5m": `ns` counts back from the last packet.
    small_number,  ///< Too few seconds to be a Unix time, unless the capture's clock was never set.
  };
  Kind kind = Kind::absolute;
  std::int64_t ns = 0;
  bool zone_assumed = false;              ///< The text has a clock time without a zone, which was taken as UTC.
  std::optional<std::int64_t> date = {};  ///< Of a small number that also reads as YYYYMMDD: its midnight.
};

/// Numbers below this many nanoseconds, a date in 1973, are TypedTime::Kind::small_number.
inline constexpr std::int64_t small_time_ns = 100'000'000'000'000'000;

/// Besides the forms in the help of --from, it takes "[2026-11-30 03:07:23,893]", "Nov 30, 2026 03:07:23 UTC", "0.032"
/// (seconds after the first packet), and Unix times in milliseconds, microseconds or nanoseconds.
[[nodiscard]] std::optional<TypedTime> parse_typed_time(std::string_view text);
/// Nanoseconds from "250ms", "1.5 s", "1h30m" or "3 min 20 s". A unit is required, except after 0.
[[nodiscard]] std::optional<std::int64_t> parse_duration(std::string_view text) noexcept;

}  // namespace kparse::cli
