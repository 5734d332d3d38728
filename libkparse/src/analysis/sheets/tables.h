// SPDX-License-Identifier: MIT
// The tables of report, groups and txns, by name.
#pragma once

#include "analysis/sheets/sheet.h"
#include "kparse/analysis/render.h"

namespace kparse::analysis::sheets {

struct RowSource;

struct TableKind {
  View view;
  std::string_view name;
  SheetColumns columns;
  void (*add_rows)(const RowSource&);
  std::string_view list;                  ///< The path of the JSON list that has its rows.
  std::vector<std::string> lookups = {};  ///< The paths of other members that it needs.
  bool in_brief = true;                   ///< Whether a brief report has it.

  [[nodiscard]] bool is_in(const Summary& summary) const noexcept {
    return in_brief || (summary.observations && summary.timeline);
  }
};

/// The first is the default.
[[nodiscard]] std::vector<std::string_view> table_names(View view);
/// Null if there is none.
[[nodiscard]] const TableKind* find_table(View view, std::string_view name);

/// One table, with the rows of any number of summaries.
class TableWriter {
 public:
  /// Writes the header. With `separate`, a capture that has no rows and shows too little gets a row that says so.
  TableWriter(const TableKind& kind, FieldVisitor& out, bool separate);

  /// Fails as describe() does. `warnings` gets each way in which the analysis left rows out.
  Status add(const Summary& summary, std::vector<std::string>& warnings);
  /// For an input that could not even be listed.
  void add_unreadable(const std::string& name, const std::string& why);

 private:
  const TableKind& kind_;
  const bool separate_;
  Sheet sheet_;
};

}  // namespace kparse::analysis::sheets
