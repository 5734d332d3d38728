// SPDX-License-Identifier: MIT
// Incidents, found and written.
#pragma once

#include <string>

#include "analysis/common/describe.h"
#include "analysis/incidents/verdict.h"
#include "analysis/report/report.h"
#include "kparse/analysis/summary.h"
#include "render/page.h"

namespace kparse::analysis::incidents {

/// The text has the details of this many incidents, and so only these can stand for findings.
inline constexpr std::size_t shown_in_full = 5;

/// The member "incidents".
void describe(Fields& f, const Incidents& found);
/// The same with each incident's "findings", and the member "operations".
void describe(Fields& f, const Verdict& verdict);
void compose(Page& page, const Verdict& found, const Summary& summary, const report::Report& report);

/// "08:02:17.2–08:02:23.3", in UTC. It has dates if the capture spans more than a day.
[[nodiscard]] std::string period_text(const Incident& incident, const RunStats& run);
/// Why an empty list proves little. Empty if enough was seen.
[[nodiscard]] std::string blind_spot(const Summary& summary);
/// Names the first input that damage or a limit kept from being read to its end, or returns "".
[[nodiscard]] std::string unfinished_file(const RunStats& run);
/// What to say if the list is empty.
[[nodiscard]] std::string no_incident_text(const Summary& summary);
/// What was measured, and what this capture cannot show.
[[nodiscard]] std::string coverage_text(const Summary& summary);
/// What a capture of this length and loss cannot judge, and how to take a better one. Empty for a good one.
[[nodiscard]] std::string shortcomings_text(const Summary& summary);
/// "packet 18975", as Wireshark takes it, with the file if there are several.
[[nodiscard]] std::string packet_text(const report::Report& report, const Stamp& packet);

}  // namespace kparse::analysis::incidents
