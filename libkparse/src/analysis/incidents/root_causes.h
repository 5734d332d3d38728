// SPDX-License-Identifier: MIT
// Decides which incidents are only symptoms of others.
#pragma once

#include <vector>

#include "analysis/incidents/facts.h"

namespace kparse::analysis::incidents {

/// Removes the candidates that another one explains, and adds them to its symptoms. Keeps the order of the rest.
void absorb_symptoms(const Facts& facts, std::vector<Candidate>& candidates, const RunStats& run);

}  // namespace kparse::analysis::incidents
