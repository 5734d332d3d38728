// SPDX-License-Identifier: MIT
// Flat tables for spreadsheets. Their cells are picked from the fields of the JSON, so the two cannot disagree.
#pragma once

#include <initializer_list>
#include <span>

#include "analysis/sheets/field_tree.h"

namespace kparse::analysis::sheets {

struct SheetColumn {
  std::string_view name;       ///< Permanent once released. New columns go last.
  std::string_view path = {};  ///< In a row's JSON, if it differs from the name.
  bool omits_zero = false;     ///< The JSON leaves this count out if it is 0.

  [[nodiscard]] std::string_view source() const noexcept { return path.empty() ? name : path; }
};
using SheetColumns = std::span<const SheetColumn>;

/// What a count of 0 means. It proves nothing if most of the traffic was not seen.
enum class Zeros : std::uint8_t { measured, unknown };

/// Gives a visitor one flat object for each row, after one that only names the columns, as CsvRenderer expects.
class Sheet {
 public:
  /// Writes the header, which has the columns of all `parts`.
  Sheet(FieldVisitor& out, std::initializer_list<SheetColumns> parts);

  /// A cell comes from the first of `sources` that has the start of its path. If the path leads through a list, the
  /// cell has its distinct texts, joined by commas.
  void add_row(std::initializer_list<const FieldTree*> sources, Zeros zeros = Zeros::measured);
  /// Calls `handle` for each object of the list at the path `rows`, with the members that the columns need.
  void read_rows(const Description& describe, std::string_view rows, const RowHandler& handle) const;

 private:
  void write_cell(std::string_view name, const FieldTree& cell);

  FieldVisitor& out_;
  std::vector<SheetColumn> columns_;
};

}  // namespace kparse::analysis::sheets
