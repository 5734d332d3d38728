// SPDX-License-Identifier: MIT
// Incidents, found and written.
#pragma once

#include <string>

#include "analysis/common/check_result.h"
#include "analysis/common/describe.h"
#include "analysis/incidents/verdict.h"
#include "analysis/render/page.h"
#include "analysis/report/report.h"
#include "kparse/analysis/summary.h"

namespace kparse::analysis::incidents {

/// The text has the details of this many incidents, and so only these can stand for findings.
inline constexpr std::size_t shown_in_full = 5;
inline constexpr std::string_view common_reasons_title = "Common reasons, which this capture does not confirm";

/// The member "incidents".
void describe(Fields& f, const Incidents& found);
/// The same with each incident's "findings", and the members "operations", "readers" and "applications".
void describe(Fields& f, const Verdict& verdict);
/// Its first line has the time and cause of the first incident, or says that there is none.
void compose(Page& page, const Verdict& found, const Summary& summary, const report::Report& report);
void compose_operations(Page& page, const std::vector<Operation>& operations, const RunStats& run);

/// "08:02:17.2–08:02:23.3", in UTC. It has dates if the capture spans more than a day.
[[nodiscard]] std::string period_text(const Incident& incident, const RunStats& run);
/// The report's verdict. `found` is null if incidents were not looked for. See CheckOutcome for `limited`.
[[nodiscard]] CheckResult check_of(const Summary& summary, const Verdict* found, bool limited = false);
/// Says how many incidents the selection has left out, or returns "".
[[nodiscard]] std::string unselected_text(const Verdict& found);
/// Whether lint found an error or a warning.
[[nodiscard]] bool has_serious_findings(const Summary& summary);

/// What to say if the list is empty, as printable text.
struct NoIncident {
  std::string verdict;
  std::string troubled;  ///< Names the applications with failures or long waits. May be empty.
  std::string unjudged;  ///< What could not be judged in this capture. May be empty.
  std::string scope;     ///< What was checked, and what no capture of this kind shows. May be empty.
  bool calm = false;     ///< Neither `verdict` nor `troubled` calls for attention.
};
[[nodiscard]] NoIncident no_incident(const Verdict& found, const Summary& summary);
/// "group billing, orders-2". It is not printable yet.
[[nodiscard]] std::string culprit_label(const Culprit& culprit);
/// The evidence, with successive sentences about one packet joined.
[[nodiscard]] std::vector<Evidence> evidence_by_packet(const Incident& incident);
/// What a capture of this length and loss cannot judge, and how to take a better one. Empty for a good one.
[[nodiscard]] std::string shortcomings_text(const Verdict& found, const Summary& selected);
/// "packet 18975", as Wireshark takes it, with the file if there are several.
[[nodiscard]] std::string packet_text(const report::Report& report, const Stamp& packet);

}  // namespace kparse::analysis::incidents
