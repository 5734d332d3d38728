// SPDX-License-Identifier: MIT
#include "serde/avro_logical.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <cmath>

#include "base/wire/parse_double.h"

namespace kparse::serde {
namespace {

using Logical = AvroType::Logical;

/// Converting to digits takes quadratic time. PostgreSQL's largest declared precision, 1,000 digits, needs 416 bytes.
constexpr std::size_t most_decimal_bytes = 1024;
constexpr std::int64_t most_decimal_scale = 16383;
constexpr std::int64_t micros_per_day = 86'400'000'000;
constexpr std::int64_t first_day = -719'528, last_day = 2'932'896;  // 0000-01-01 and 9999-12-31

char* put_digits(char* out, std::int64_t value, int count, char after) noexcept {
  for (int i = count - 1; i >= 0; --i, value /= 10) out[i] = static_cast<char>('0' + value % 10);
  out[count] = after;
  return out + count + 1;
}

char* put_date(char* out, std::int64_t day, char after) noexcept {
  const std::chrono::year_month_day date{std::chrono::sys_days(std::chrono::days(day))};
  out = put_digits(out, static_cast<int>(date.year()), 4, '-');
  out = put_digits(out, static_cast<unsigned>(date.month()), 2, '-');
  return put_digits(out, static_cast<unsigned>(date.day()), 2, after);
}

/// `time` counts microseconds, or with `nanos` nanoseconds.
char* put_clock(char* out, std::int64_t time, bool nanos, char after) noexcept {
  const std::int64_t per_second = nanos ? 1'000'000'000 : 1'000'000, seconds = time / per_second;
  out = put_digits(out, seconds / 3600, 2, ':');
  out = put_digits(out, seconds / 60 % 60, 2, ':');
  out = put_digits(out, seconds % 60, 2, '.');
  return put_digits(out, time % per_second, nanos ? 9 : 6, after);
}

/// Writes up to the closing quote. Null if the value is out of range.
char* put_time(char* out, Logical logical, std::int64_t value) noexcept {
  if (logical == Logical::date) return value < first_day || value > last_day ? nullptr : put_date(out, value, '"');
  const bool millis = logical == Logical::time_millis || logical == Logical::timestamp_millis ||
                      logical == Logical::local_timestamp_millis;
  const bool nanos = logical >= Logical::time_nanos;
  const std::int64_t unit = millis ? 1000 : 1, per_day = nanos ? 1000 * micros_per_day : micros_per_day / unit;
  if (logical == Logical::time_millis || logical == Logical::time_micros || logical == Logical::time_nanos)
    return value < 0 || value >= per_day ? nullptr : put_clock(out, value * unit, nanos, '"');
  const std::int64_t rest = value % per_day, day = value / per_day - (rest < 0 ? 1 : 0);
  if (day < first_day || day > last_day) return nullptr;
  const bool utc = logical == Logical::timestamp_millis || logical == Logical::timestamp_micros ||
                   logical == Logical::timestamp_nanos;
  out = put_clock(put_date(out, day, 'T'), (rest < 0 ? rest + per_day : rest) * unit, nanos, utc ? 'Z' : '"');
  if (utc) *out++ = '"';
  return out;
}

/// The digits of the absolute value, the least significant first.
std::string reversed_digits(Bytes unscaled, bool negative) {
  constexpr std::uint64_t base = 1'000'000'000;
  std::array<std::uint32_t, most_decimal_bytes / 3 + 1> limbs;  // NOLINT(*-member-init): only `used` are read
  std::size_t used = 0;
  const auto multiply_add = [&](std::uint64_t factor, std::uint64_t carry) {
    for (std::size_t i = 0; i < used; ++i, carry /= base) {
      carry += limbs[i] * factor;
      limbs[i] = static_cast<std::uint32_t>(carry % base);
    }
    if (carry > 0) limbs[used++] = static_cast<std::uint32_t>(carry);
  };
  for (const std::uint8_t byte : unscaled) multiply_add(256, negative ? 255 - byte : byte);
  if (negative) multiply_add(1, 1);
  std::string digits;
  for (std::size_t i = 0; i < used; ++i)
    for (std::uint32_t n = 0, limb = limbs[i]; i + 1 < used ? n < 9 : limb > 0; ++n, limb /= 10)
      digits += static_cast<char>('0' + limb % 10);
  return digits;
}

}  // namespace

void set_logical_type(AvroType& type, std::string_view name, std::int64_t precision, std::int64_t scale) noexcept {
  using Kind = AvroType::Kind;
  struct Row {
    std::string_view name;
    Kind kind;
    Logical logical;
  };
  static constexpr std::array<Row, 7> times = {
      {{"date", Kind::int32, Logical::date},
       {"time-millis", Kind::int32, Logical::time_millis},
       {"time-micros", Kind::int64, Logical::time_micros},
       {"timestamp-millis", Kind::int64, Logical::timestamp_millis},
       {"timestamp-micros", Kind::int64, Logical::timestamp_micros},
       {"local-timestamp-millis", Kind::int64, Logical::local_timestamp_millis},
       {"local-timestamp-micros", Kind::int64, Logical::local_timestamp_micros}}};
  for (const Row& row : times)
    if (row.name == name && row.kind == type.kind) type.logical = row.logical;
  if (name == "timestamp-nanos" && type.kind == Kind::int64) type.readable = Logical::timestamp_nanos;
  if (name == "local-timestamp-nanos" && type.kind == Kind::int64) type.readable = Logical::local_timestamp_nanos;
  if (name == "big-decimal" && type.kind == Kind::bytes) type.readable = Logical::big_decimal;
  if (name == "duration" && type.kind == Kind::fixed && type.size == 12) type.readable = Logical::duration;
  if (name == "uuid" && type.kind == Kind::fixed && type.size == 16) type.logical = Logical::uuid;
  if (name == "decimal" && (type.kind == Kind::bytes || type.kind == Kind::fixed) && precision > 0 && scale >= 0 &&
      scale <= std::min(precision, most_decimal_scale)) {
    type.logical = Logical::decimal;
    type.scale = static_cast<std::size_t>(scale);
  }
}

Logical connect_time(std::string_view name) noexcept {
  // Debezium's timestamps are those of columns without a time zone.
  static constexpr std::array<std::pair<std::string_view, Logical>, 10> names = {
      {{"org.apache.kafka.connect.data.Date", Logical::date},
       {"org.apache.kafka.connect.data.Time", Logical::time_millis},
       {"org.apache.kafka.connect.data.Timestamp", Logical::timestamp_millis},
       {"io.debezium.time.Date", Logical::date},
       {"io.debezium.time.Time", Logical::time_millis},
       {"io.debezium.time.MicroTime", Logical::time_micros},
       {"io.debezium.time.NanoTime", Logical::time_nanos},
       {"io.debezium.time.Timestamp", Logical::local_timestamp_millis},
       {"io.debezium.time.MicroTimestamp", Logical::local_timestamp_micros},
       {"io.debezium.time.NanoTimestamp", Logical::local_timestamp_nanos}}};
  for (const auto& [known, logical] : names)
    if (known == name) return logical;
  return Logical::none;
}

bool write_scaled_decimal(JsonWriter& out, Bytes unscaled, std::int64_t scale) {
  if (unscaled.size() > most_decimal_bytes || scale < -most_decimal_scale || scale > most_decimal_scale) return false;
  write_avro_decimal(out, unscaled, static_cast<std::size_t>(std::max<std::int64_t>(scale, 0)));
  if (scale >= 0 || !out.ok()) return true;
  out.truncate(out.size() - 1);
  out.append("E+" + std::to_string(-scale) + '"');
  return true;
}

void write_short_float(JsonWriter& out, float value) noexcept {
  std::array<char, 32> digits{};
  double nearest = value;
  if (std::isfinite(value))
    parse_double(digits.data(), std::to_chars(digits.data(), digits.data() + digits.size(), value).ptr, nearest);
  out.float64(nearest);
}

void write_avro_time(JsonWriter& out, Logical logical, std::int64_t value) noexcept {
  std::array<char, 40> text{'"'};
  const char* const end = put_time(text.data() + 1, logical, value);
  if (end == nullptr) return out.integer(value);
  out.raw({text.data(), static_cast<std::size_t>(end - text.data())});
}

void write_avro_decimal(JsonWriter& out, Bytes unscaled, std::size_t scale) {
  if (unscaled.size() > most_decimal_bytes)
    fail(ValueProblem::limit, "a decimal has more than " + std::to_string(most_decimal_bytes) + " bytes");
  const bool negative = !unscaled.empty() && unscaled[0] >= 128;
  std::string digits = reversed_digits(unscaled, negative);
  if (digits.size() <= scale) digits.resize(scale + 1, '0');
  if (scale > 0) digits.insert(scale, 1, '.');
  if (negative) digits += '-';
  std::ranges::reverse(digits);
  (void)out.string(digits);
}

}  // namespace kparse::serde
