// SPDX-License-Identifier: MIT
// Reads dates and clock times from text.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string_view>

namespace kparse::analysis {

/// Removes a time from the start of `text` by the first of strptime's `formats` that fits, and returns nanoseconds
/// since 1970. Without a date in the format, they count from midnight. A format that ends in %S also takes a fraction.
/// Names are English, and years range from 1700 to 2260. Throws std::bad_alloc.
[[nodiscard]] std::optional<std::int64_t> take_time(std::string_view& text,
                                                    std::initializer_list<std::string_view> formats);

/// Removes a decimal point or comma with its digits, and returns them as billionths. Returns 0 if there is none.
[[nodiscard]] std::int64_t take_fraction(std::string_view& text) noexcept;

}  // namespace kparse::analysis
