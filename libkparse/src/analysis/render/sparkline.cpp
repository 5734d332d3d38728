// SPDX-License-Identifier: MIT
#include "analysis/render/sparkline.h"

#include <algorithm>
#include <array>
#include <string_view>

namespace kparse::analysis {

std::string sparkline(const std::vector<std::optional<double>>& values, double top, std::size_t width) {
  static constexpr std::array<std::string_view, 8> blocks = {"▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"};
  const std::size_t each = (values.size() + width - 1) / width;
  std::string line;
  for (std::size_t from = 0; from < values.size(); from += each) {
    double most = 0;
    for (std::size_t i = from; i < std::min(from + each, values.size()); ++i)
      most = std::max(most, values[i].value_or(0));
    line += most > 0 ? blocks[static_cast<std::size_t>(most / std::max(top, most) * 7.99)] : "·";
  }
  return line;
}

double highest(const std::vector<std::optional<double>>& values) noexcept {
  double most = 0;
  for (const std::optional<double>& value : values) most = std::max(most, value.value_or(0));
  return most;
}

}  // namespace kparse::analysis
