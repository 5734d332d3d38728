// SPDX-License-Identifier: MIT
// The vertical axis of a chart.
#pragma once

#include <cmath>
#include <string>

#include <fmt/format.h>

namespace kparse::analysis::html {

/// In pixels.
inline constexpr int plot_height = 120;

/// The next of 1, 2, 4, 6, 8, 10, 20 and so on, whose halves are round too. `value` must be positive.
[[nodiscard]] inline double round_up(double value) {
  const double magnitude = std::pow(10.0, std::floor(std::log10(value)));
  for (const double factor : {1.0, 2.0, 4.0, 6.0, 8.0})
    if (value <= factor * magnitude) return factor * magnitude;
  return 10 * magnitude;
}

[[nodiscard]] inline std::string short_number(double value) {
  if (value >= 1e9) return fmt::format("{:g} G", value / 1e9);
  if (value >= 1e6) return fmt::format("{:g} M", value / 1e6);
  return value >= 1e3 ? fmt::format("{:g} k", value / 1e3) : fmt::format("{:g}", value);
}

[[nodiscard]] inline std::string short_duration(double ms) {
  return ms >= 1000 ? fmt::format("{:g} s", ms / 1000) : fmt::format("{:g} ms", ms);
}

/// Grid lines with labels, from 0 to `top`. With `durations`, the values are milliseconds.
[[nodiscard]] inline std::string y_axis(double top, bool durations) {
  std::string svg;
  for (const int half : {0, 1, 2}) {
    const double value = top * half / 2;
    const int y = plot_height - half * plot_height / 2;
    svg += fmt::format(R"(<line class="grid" x2="100%" y1="{0}" y2="{0}"/><text class="y" x="-6" y="{1}">{2}</text>)",
                       y, y + 4, durations && half > 0 ? short_duration(value) : short_number(value));
  }
  return svg;
}

}  // namespace kparse::analysis::html
