// SPDX-License-Identifier: MIT
// What the incident analysis has seen of who is behind each address.
#pragma once

#include "analysis/report/report.h"

namespace kparse::analysis::incidents::identities {

/// Both are empty for a summary without observations.
[[nodiscard]] report::NodeClues clues(const Summary& summary);
[[nodiscard]] std::vector<report::ConsumerRack> consumer_racks(const Summary& summary);

}  // namespace kparse::analysis::incidents::identities
