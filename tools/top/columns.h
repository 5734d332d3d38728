// SPDX-License-Identifier: MIT
// The columns of each table, and the order of its rows.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "top/sample.h"

namespace kparse::top {

enum class Sort : std::uint8_t { name, requests, produced, fetched, members, commits, lag, latency, errors };
inline constexpr std::array<std::string_view, 9> sort_names = {"name",    "requests", "produced", "fetched", "members",
                                                               "commits", "lag",      "latency",  "errors"};

/// Which table is shown, and how.
struct Arrangement {
  By by = By::topic;
  Sort sort = Sort::requests;
  bool reverse = false;
};

/// A column of figures.
struct Figure {
  std::string_view title;
  std::size_t width;  ///< Enough for usual values, so that the screen does not shift as they change.
  std::optional<Sort> sort;
  int expendable;  ///< On a narrow screen, the column with the highest number goes first.
  std::string (*text)(const Sample&, const Row&);
};

[[nodiscard]] std::vector<Figure> figures_of(By by);
/// The orders that this table offers, from left to right.
[[nodiscard]] std::vector<Sort> sorts_of(By by);
/// Applications come first, whatever the order. Without `with_idle`, rows that have nothing to
/// show are left out.
[[nodiscard]] std::vector<const Row*> arrange(const Sample& sample, const Arrangement& how, bool with_idle);

/// "0", "0.3", "12", "1.25k", "30.1M".
[[nodiscard]] std::string rate_text(double rate);
[[nodiscard]] std::string byte_rate_text(double rate);
/// The name of an error code, or "" for 0.
[[nodiscard]] std::string error_text(std::int16_t code);

}  // namespace kparse::top
