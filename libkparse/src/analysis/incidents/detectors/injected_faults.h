// SPDX-License-Identifier: MIT
#pragma once

#include <string_view>
#include <vector>

#include "analysis/incidents/facts.h"

namespace kparse::analysis::incidents {

inline constexpr std::string_view injected_fault = "injected-fault";

/// Gives that cause to the incidents that consist of faults of `kparse proxy`.
void attribute_to_faults(Facts& facts, std::vector<Candidate>& all);

}  // namespace kparse::analysis::incidents
