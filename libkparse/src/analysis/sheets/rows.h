// SPDX-License-Identifier: MIT
// How the rows of each table follow from the JSON of one summary.
#pragma once

#include "analysis/sheets/sheet.h"
#include "kparse/analysis/summary.h"

namespace kparse::analysis::sheets {

struct RowSource {
  const Summary& summary;
  const Sheet& sheet;
  const Description& describe;
  const FieldTree& json;  ///< The members that the table looks up.
  std::string_view list;  ///< The path of the list that has the rows.
  /// Writes a row. `more` gives the members that `row` lacks.
  std::function<void(const FieldTree& row, const FieldTree& more)> add;

  void for_each(const RowHandler& handle) const { sheet.read_rows(describe, list, handle); }
};

/// The objects of the list as they are.
void add_listed_rows(const RowSource& source);
void add_summary_row(const RowSource& source);
void add_incident_rows(const RowSource& source);
void add_topic_rows(const RowSource& source);
void add_broker_rows(const RowSource& source);
void add_client_rows(const RowSource& source);
void add_timeline_rows(const RowSource& source);
void add_producer_rows(const RowSource& source);
void add_transaction_rows(const RowSource& source);

}  // namespace kparse::analysis::sheets
