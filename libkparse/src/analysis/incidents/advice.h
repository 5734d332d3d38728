// SPDX-License-Identifier: MIT
// Fits an incident's next step to its findings and to its clients.
//
// An incident about failed requests or connections also says what the first failures have in common, such as a request
// field or the time until the failure, or it quotes a finding or the broker's error message.
#pragma once

#include "analysis/incidents/candidate.h"
#include "kparse/lint.h"

namespace kparse::analysis::incidents {

/// Whether it is a warning or an error, or a notice that knows the reason for a fault.
[[nodiscard]] bool may_belong_to_incident(const Finding& finding);

/// If one of the findings that the incident explains knows why the requests failed, it completes the summary and
/// replaces general advice.
void adopt_finding(Candidate& incident, const std::vector<const Finding*>& findings);

/// Adds the common reasons where the reason is not proved, and a next step where there is none. Both name settings as
/// the library of the culprit does, or else that of the affected clients, and drop advice for older brokers.
void complete_advice(std::vector<Candidate>& all, const Summary& summary);

}  // namespace kparse::analysis::incidents
