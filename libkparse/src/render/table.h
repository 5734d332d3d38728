// SPDX-License-Identifier: MIT
// Columns of text, aligned.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "render/text.h"

namespace kparse::analysis {

class Output;

/// Collects rows and prints them with as little space as they need. Cells are text for people: pass what comes from
/// captures through printable() first; cells may be painted. Memory: the rows.
class Table {
 public:
  /// Cells beyond a column's max_width end in "…". They must not be painted.
  explicit Table(std::vector<Column> columns) : columns_(std::move(columns)) {}

  /// Missing cells are empty; surplus ones are dropped.
  void row(std::vector<std::string> cells);
  [[nodiscard]] bool empty() const noexcept { return rows_.empty(); }
  [[nodiscard]] std::size_t size() const noexcept { return rows_.size(); }
  [[nodiscard]] const std::vector<Column>& columns() const noexcept { return columns_; }
  [[nodiscard]] const std::vector<std::vector<std::string>>& rows() const noexcept { return rows_; }
  /// Titles (not if all are empty), then the rows, each line after `indent` blanks.
  void print(Output& out, const Painter& paint, std::size_t indent = 2);

 private:
  std::vector<Column> columns_;
  std::vector<std::vector<std::string>> rows_;
};

}  // namespace kparse::analysis
