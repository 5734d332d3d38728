// SPDX-License-Identifier: MIT
// Decides whether an incident explains measured harm, or a lint finding.
#pragma once

#include "analysis/incidents/facts.h"
#include "kparse/lint.h"

namespace kparse::analysis::incidents {

/// Whether `effect` is of a kind that `root` can cause, at the same time, and among those whom `root` reaches.
[[nodiscard]] bool claims(const Facts& facts, const Candidate& root, const Candidate& effect);
[[nodiscard]] bool claims(const Facts& facts, const Candidate& root, const Finding& finding);

}  // namespace kparse::analysis::incidents
