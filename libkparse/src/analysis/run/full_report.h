// SPDX-License-Identifier: MIT
// The parts of the report view, each computed once, and the order in which people read them.
#pragma once

#include <optional>

#include "analysis/incidents/verdict.h"
#include "analysis/report/report.h"
#include "analysis/timeline/timeline_view.h"
#include "kparse/analysis/summary.h"

namespace kparse::analysis {

/// The summary must have traffic, and outlive this object.
struct FullReport {
  explicit FullReport(const Summary& of);
  FullReport(const FullReport&) = delete;
  FullReport& operator=(const FullReport&) = delete;

  const Summary& summary;
  report::Report report;
  std::optional<analysis::incidents::Verdict> incidents;
  std::optional<timeline::View> timeline;

  /// True for the default text without an incident or a lint error. Its notices follow the tables.
  [[nodiscard]] bool has_tables_first() const;
};

void describe(Fields& f, const FullReport& all);
/// The inputs, the incidents, and what was not seen. For `width`, see RenderOptions::width.
void compose_verdict(Page& page, const FullReport& all, const std::vector<std::string>& selection, std::size_t width);
void compose_readers(Page& page, const FullReport& all, const timeline::View& timeline);
void compose_tables(Page& page, const FullReport& all);
void compose_footer(Page& page, const FullReport& all);

}  // namespace kparse::analysis
