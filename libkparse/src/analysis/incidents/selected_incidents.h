// SPDX-License-Identifier: MIT
// Keeps the incidents that concern --client, --group and --topic.
#pragma once

#include <vector>

#include "analysis/common/concern.h"
#include "analysis/incidents/verdict.h"

namespace kparse::analysis::incidents {

/// Gives `verdict`, which is that of the selected messages, the incidents and operations of `all` that concern the
/// selection. `all` is the verdict of Summary::unselected, and `parties` has an entry for each of its incidents.
void select_incidents(const Summary& summary, Verdict all, const std::vector<std::vector<Parties>>& parties,
                      Verdict& verdict);

}  // namespace kparse::analysis::incidents
