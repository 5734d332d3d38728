// SPDX-License-Identifier: MIT
// The axes of a chart.
#pragma once

#include <cmath>
#include <string>
#include <vector>

#include "base/support/format.h"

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
  if (value >= 1e9) return format_text("{:g} G", value / 1e9);
  if (value >= 1e6) return format_text("{:g} M", value / 1e6);
  return value >= 1e3 ? format_text("{:g} k", value / 1e3) : format_text("{:g}", value);
}

[[nodiscard]] inline std::string short_duration(double ms) {
  return ms >= 1000 ? format_text("{:g} s", ms / 1000) : format_text("{:g} ms", ms);
}

/// Grid lines with labels, from 0 to `top`. With `durations`, the values are milliseconds.
[[nodiscard]] inline std::string y_axis(double top, bool durations) {
  std::string svg;
  for (const int half : {0, 1, 2}) {
    const double value = top * half / 2;
    const int y = plot_height - half * plot_height / 2;
    svg += format_text(R"(<line class="grid" x2="100%" y1="{0}" y2="{0}"/><text class="y" x="-6" y="{1}">{2}</text>)",
                       y, y + 4, durations && half > 0 ? short_duration(value) : short_number(value));
  }
  return svg;
}

struct AxisLabel {
  double percent;
  std::string text;
};

/// As many of the labels, which go from left to right, as fit side by side. Those that need a wide window are marked.
[[nodiscard]] inline std::string x_axis(const std::vector<AxisLabel>& labels, int y) {
  // In pixels. The least widths of a plot, and the margin on its right, follow from the style sheet.
  constexpr double narrow_plot = 240, wide_plot = 800, margin = 30, character = 7, gap = 10;
  const auto takes_place = [](const AxisLabel& label, double plot, double& free_from) {
    const double middle = label.percent / 100 * plot, half = character * static_cast<double>(label.text.size()) / 2;
    if (middle - half < free_from || middle + half > plot + margin) return false;
    free_from = middle + half + gap;
    return true;
  };
  std::string svg;
  double free_if_narrow = -2 * margin, free_if_wide = -2 * margin;
  for (const AxisLabel& label : labels) {
    if (!takes_place(label, wide_plot, free_if_wide)) continue;
    svg += format_text(R"(<text class="x{}" x="{:.2f}%" y="{}">{}</text>)",
                       takes_place(label, narrow_plot, free_if_narrow) ? "" : " wide", label.percent, y, label.text);
  }
  return svg;
}

}  // namespace kparse::analysis::html
