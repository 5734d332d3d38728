// SPDX-License-Identifier: MIT
// The page of `report --separate --format html`: a row for each capture, and charts across them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "analysis/sheets/tables.h"
#include "kparse/analysis/output.h"

namespace kparse::analysis::html {

/// Keeps each capture's row of `--table summary` and the sentences of its verdict, but not its summary.
class Overview final : FieldVisitor {
 public:
  /// `options` are those of the report on one capture.
  explicit Overview(RenderOptions options);

  /// Fails as describe() does.
  Status add(const Summary& summary);
  /// For an input that could not even be listed.
  void add_unreadable(const std::string& name, const std::string& why);
  /// `not_read` has sentences, without full stops, about inputs that have no row.
  void write(Output& out, const std::vector<std::string>& not_read) const;

  /// From worst to best.
  enum class Rank : std::uint8_t { incident, unreadable, inconclusive, lint_errors, unjudged, calm };
  struct Capture {
    sheets::FieldTree row;
    Rank rank = Rank::unreadable;
    std::size_t affected = 0;       ///< By the incident that `headline` names.
    std::int64_t incident_ns = 0;   ///< Its length.
    std::string headline, details;  ///< HTML.
  };

 private:
  void begin(std::string_view /*name*/, Nesting /*nesting*/) override { row_ = {}; }
  void end(Nesting /*nesting*/) override {}
  void field(const ResultField& field) override;

  RenderOptions options_;
  std::vector<Capture> captures_;
  sheets::FieldTree row_;  ///< The last that `table_` wrote.
  sheets::TableWriter table_;
};

}  // namespace kparse::analysis::html
