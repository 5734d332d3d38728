// SPDX-License-Identifier: MIT
// The parts of the HTML report that have a layout of their own.
#pragma once

#include <string>
#include <vector>

#include "analysis/incidents/incidents_out.h"
#include "analysis/report/report.h"
#include "kparse/analysis/render.h"
#include "kparse/analysis/summary.h"

namespace kparse::analysis::html {

/// No table of the page has more rows, so that the file stays small.
inline constexpr std::size_t max_rows = 100;

/// The lines that the page has room for, in time order. That at index i has the id "event-(i + 1)".
[[nodiscard]] std::vector<incidents::TimelineEntry> listed_events(const Incidents& found, bool all);

// Each returns HTML, or nothing if it has nothing to show.

[[nodiscard]] std::string event_lines(const incidents::Verdict& found, const Summary& summary,
                                      const report::Report& report, bool all);
/// What is visible of a line before it is opened. The texts are not HTML.
[[nodiscard]] std::string event_heading(bool failure, std::string_view period, std::string_view kind,
                                        std::string_view sentence);
/// Who produces to each topic, and who consumes from it.
[[nodiscard]] std::string topic_flows(const report::Report& report);
/// Counts a record once, as `kparse headers` does. It needs a HeaderUse that has all clients and names.
[[nodiscard]] std::string header_table(const report::Report& report);
[[nodiscard]] std::string findings_table(const Summary& summary, const RenderOptions& options);

/// The captures as the last words of a suggested command. This is not HTML.
[[nodiscard]] std::string capture_words(std::vector<std::string> captures);

}  // namespace kparse::analysis::html
