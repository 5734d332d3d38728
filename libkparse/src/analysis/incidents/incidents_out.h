// SPDX-License-Identifier: MIT
// Incidents, found and written.
#pragma once

#include <string>

#include "analysis/common/describe.h"
#include "analysis/report/report.h"
#include "kparse/analysis/summary.h"
#include "render/page.h"

namespace kparse::analysis::incidents {

/// The summary must have observations. Throws std::bad_alloc.
[[nodiscard]] Incidents judge(const Summary& summary);

/// The member "incidents".
void describe(Fields& f, const Incidents& found);
void compose(Page& page, const Incidents& found, const Summary& summary, const report::Report& report);

/// "08:02:17.2–08:02:23.3", in UTC. It has dates if the capture spans more than a day.
[[nodiscard]] std::string period_text(const Incident& incident, const RunStats& run);
/// Why an empty list proves little. Empty if enough was seen.
[[nodiscard]] std::string blind_spot(const Summary& summary);
/// What to say if the list is empty.
[[nodiscard]] std::string no_incident_text(const Summary& summary);
/// "packet 18975", as Wireshark takes it, with the file if there are several.
[[nodiscard]] std::string packet_text(const report::Report& report, const Stamp& packet);

}  // namespace kparse::analysis::incidents
