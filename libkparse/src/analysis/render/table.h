// SPDX-License-Identifier: MIT
// Columns of text, aligned.
#pragma once

#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "analysis/render/text.h"

namespace kparse::analysis {

class Output;

/// A column of words, which may wrap in a narrow terminal.
[[nodiscard]] inline Column text_column(std::string title) { return {.title = std::move(title), .fit = Fit::text}; }
/// A column of lists, which may wrap too, but stays a column.
[[nodiscard]] inline Column list_column(std::string title) { return {.title = std::move(title), .fit = Fit::list}; }
/// A column that identifies its row, together with the first one.
[[nodiscard]] inline Column key_column(std::string title, Align align = Align::left) {
  return {.title = std::move(title), .align = align, .fit = Fit::key};
}
/// A column of figures that belongs with the one before it, as p99 does with p50.
[[nodiscard]] inline Column related_column(std::string title) {
  return {.title = std::move(title), .align = Align::right, .fit = Fit::with_previous};
}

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
