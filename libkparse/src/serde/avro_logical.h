// SPDX-License-Identifier: MIT
// Avro's logical types as JSON strings.
#pragma once

#include <cstdint>
#include <string_view>

#include "serde/avro_schema.h"

namespace kparse::serde {

/// As the specification demands, a logical type that is unknown, invalid or of another underlying type is ignored.
void set_logical_type(AvroType& type, std::string_view name, std::int64_t precision, std::int64_t scale) noexcept;

/// For the name of a type in a schema of Kafka Connect: which kind of time it is, or none.
[[nodiscard]] AvroType::Logical connect_time(std::string_view name) noexcept;
inline constexpr std::string_view debezium_decimal = "io.debezium.data.VariableScaleDecimal";

/// A date, time or timestamp. One that has no such text, as outside the years 0 to 9999, is written as its number.
void write_avro_time(JsonWriter& out, AvroType::Logical logical, std::int64_t value) noexcept;

/// `unscaled` is a big-endian two's complement integer. Throws a Failure if it is too long.
void write_avro_decimal(JsonWriter& out, Bytes unscaled, std::size_t scale);
/// The same with a scale from the data, which may be negative. Writes nothing and returns false if either is too large.
[[nodiscard]] bool write_scaled_decimal(JsonWriter& out, Bytes unscaled, std::int64_t scale);

/// The shortest text that gives this float again.
void write_short_float(JsonWriter& out, float value) noexcept;

}  // namespace kparse::serde
