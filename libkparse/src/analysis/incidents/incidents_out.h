// SPDX-License-Identifier: MIT
// Writes the events of a report.
#pragma once

#include <string>
#include <vector>

#include "analysis/common/check_result.h"
#include "analysis/common/describe.h"
#include "analysis/incidents/verdict.h"
#include "analysis/render/page.h"
#include "analysis/report/report.h"
#include "kparse/analysis/summary.h"

namespace kparse::analysis::incidents {

/// The members "incidents" and "events".
void describe(Fields& f, const Incidents& found);
/// The same, and the member "readers".
void describe(Fields& f, const Verdict& verdict);

/// The lines in time order. If they exceed a screen, the failures stay and the others are counted.
void compose(Page& page, const Verdict& found, const Summary& summary, const report::Report& report);

struct TimelineEntry {
  const Incident* event;
  bool failure;
};
/// Both lists as one, in time order.
[[nodiscard]] std::vector<TimelineEntry> timeline_of(const Incidents& found);

/// "08:02:17.2–08:02:23.3", in UTC. It has dates if the capture spans more than a day.
[[nodiscard]] std::string period_text(const Incident& incident, const RunStats& run);
/// "packet 18975", as Wireshark takes it, with the file if there are several.
[[nodiscard]] std::string packet_text(const report::Report& report, const Stamp& packet);

/// The report's verdict. `found` is null if events were not looked for. See CheckOutcome for `limited`.
[[nodiscard]] CheckResult check_of(const Summary& summary, const Verdict* found, bool limited = false);
/// What to say if there is no failure, as printable text.
[[nodiscard]] std::string no_failure_text(const Verdict& found, const Summary& summary);
/// Says how many failures the selection has left out, or returns "".
[[nodiscard]] std::string unselected_text(const Verdict& found);
/// What could not be measured in this capture. Empty for a good one.
[[nodiscard]] std::string shortcomings_text(const Verdict& found, const Summary& selected);
/// Whether lint found an error.
[[nodiscard]] bool has_lint_errors(const Summary& summary);

}  // namespace kparse::analysis::incidents
