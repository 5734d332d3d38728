// SPDX-License-Identifier: MIT
// A series of numbers as one line of block characters.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

namespace kparse::analysis {

/// At most `width` characters, each for the highest of the values that it covers, on a scale from 0 to `top`. A
/// character without any value above 0 is a dot.
[[nodiscard]] std::string sparkline(const std::vector<std::optional<double>>& values, double top, std::size_t width);

/// The highest value, or 0.
[[nodiscard]] double highest(const std::vector<std::optional<double>>& values) noexcept;

}  // namespace kparse::analysis
