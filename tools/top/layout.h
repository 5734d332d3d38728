// SPDX-License-Identifier: MIT
// A sample as lines of text, for the screen and for the plain log. Text from the capture is made printable here.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <vector>

#include "analysis/render/text.h"
#include "top/columns.h"

namespace kparse::top {

using Lines = std::vector<std::string>;

/// Cuts printable text, which may be painted, to `width` columns. The last one is then "…".
[[nodiscard]] std::string cut_to(std::string_view text, std::size_t width);

class Layout {
 public:
  /// With a `width` of 0 nothing is wrapped, cut or left out.
  Layout(const Sample& sample, Painter paint, std::size_t width) noexcept
      : sample_(sample), paint_(paint), width_(width) {}

  /// The time, the window and the number of connections.
  [[nodiscard]] std::string heading() const;
  [[nodiscard]] Lines totals() const;
  /// At most `limit` lines, of which the last then says that there is more.
  [[nodiscard]] Lines not_seen(std::size_t limit = SIZE_MAX) const;
  [[nodiscard]] Lines incidents(std::size_t limit = SIZE_MAX) const;
  /// The titles, and a line for each row.
  [[nodiscard]] Lines table(const Arrangement& how, std::span<const Row* const> rows) const;
  /// Says that their figures are not those of the window, and how they are sorted.

 private:
  void add_items(Lines& lines, std::string_view label, const std::vector<std::string>& items) const;
  [[nodiscard]] Lines wrap_entries(const Lines& entries, std::size_t limit) const;

  const Sample& sample_;
  Painter paint_;
  std::size_t width_;
};

}  // namespace kparse::top
