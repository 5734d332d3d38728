// SPDX-License-Identifier: MIT
// Decides which incidents and findings are only symptoms of an incident.
//
// One incident is a symptom of another only if the cause can have that effect, and both affect the same parties at the
// same time. A stuck or lagging client must also have waited for the cause. For example, a consumer's lag is a symptom
// of a stalled broker only if that consumer depended on the broker.
//
// A controller failover, missing replicas and lost records stay separate incidents. Incident::caused_by then names the
// outage that came with them, which must be proven except for a failover.
#pragma once

#include "analysis/incidents/candidate.h"

namespace kparse::analysis::incidents {

/// Removes the candidates that another one explains, and adds them to its symptoms. Keeps the order of the rest.
void absorb_symptoms(Facts& facts, std::vector<Candidate>& candidates, const RunStats& run);

/// Whether the finding is a single occurrence of what `root` sums up or causes.
[[nodiscard]] bool explains(const Facts& facts, const Candidate& root, const Finding& finding);

}  // namespace kparse::analysis::incidents
