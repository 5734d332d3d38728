// SPDX-License-Identifier: MIT
// The parts of the HTML report that have a layout of their own.
#pragma once

#include <string>
#include <vector>

#include "analysis/incidents/verdict.h"
#include "analysis/report/report.h"
#include "kparse/analysis/render.h"
#include "kparse/analysis/summary.h"

namespace kparse::analysis::html {

/// No table of the page has more rows, so that the file stays small.
inline constexpr std::size_t max_rows = 100;

// Each returns HTML, or nothing if it has nothing to show.

[[nodiscard]] std::string event_lines(const incidents::Verdict& found, const Summary& summary,
                                      const report::Report& report);
/// Who produces to each topic, and who consumes from it.
[[nodiscard]] std::string topic_flows(const report::Report& report);
[[nodiscard]] std::string header_table(const report::Report& report);
[[nodiscard]] std::string findings_table(const Summary& summary, const RenderOptions& options);
/// The time, cause and sentence of each incident.
[[nodiscard]] std::string incident_list(const Incidents& found, const RunStats& run);

/// The captures as the last words of a suggested command. This is not HTML.
[[nodiscard]] std::string capture_words(std::vector<std::string> captures);

}  // namespace kparse::analysis::html
