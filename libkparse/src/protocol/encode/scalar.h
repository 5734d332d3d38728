// SPDX-License-Identifier: MIT
// Single values as Kafka's converters read them from JSON.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "kparse/schema.h"
#include "kparse/value.h"
#include "kparse/writer.h"

namespace kparse {

struct IntegerRange {
  std::int64_t lo, hi;
};
[[nodiscard]] IntegerRange range_of(Type) noexcept;
[[nodiscard]] bool is_integer(Type) noexcept;

/// A number, or a string as Java's Long.decode takes it: decimal, 0x, #, leading 0 for octal, a sign before.
[[nodiscard]] std::optional<std::int64_t> integer_of(const Value&) noexcept;
/// A number, or "NaN", "Infinity", "-Infinity".
[[nodiscard]] std::optional<double> float_of(const Value&) noexcept;

}  // namespace kparse
