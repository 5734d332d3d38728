// SPDX-License-Identifier: MIT
// Keeps the victims of a broker's or the network's fault from being named as culprits.
#pragma once

#include "analysis/incidents/candidate.h"

namespace kparse::analysis::incidents {

/// Whether it has an error with which a broker says that the fault is the cluster's own.
[[nodiscard]] bool is_reported_by_broker(const Candidate& incident);

/// A client's incident that begins during such a fault, or within 10 s of it, no longer blames that client and loses
/// its high confidence, unless the packets prove that it is the client's own.
void clear_victims(const Facts& facts, std::vector<Candidate>& all);

}  // namespace kparse::analysis::incidents
