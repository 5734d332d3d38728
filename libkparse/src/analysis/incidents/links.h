// SPDX-License-Identifier: MIT
// Names failing connections by their purpose.
#pragma once

#include "analysis/incidents/candidate.h"

namespace kparse::analysis::incidents {

/// Such as "Broker 2 (10.0.0.2) cannot reach the controller on port 9090, while replication works. ", for the hosts and
/// servers of an incident. Empty unless the servers share one port whose purpose is known, and either that is internal
/// to the cluster or another purpose still works.
[[nodiscard]] std::string broken_link_text(Facts& facts, const Candidate& incident);

}  // namespace kparse::analysis::incidents
