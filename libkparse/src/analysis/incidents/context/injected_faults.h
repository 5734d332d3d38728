// SPDX-License-Identifier: MIT
#pragma once

#include "analysis/incidents/candidate.h"

namespace kparse::analysis::incidents::injected_faults {

inline constexpr std::string_view cause = "injected-fault";

/// Gives that cause to the incidents that consist of faults of `kparse proxy`.
void attribute(Facts& facts, std::vector<Candidate>& all);

}  // namespace kparse::analysis::incidents::injected_faults
