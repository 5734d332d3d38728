// SPDX-License-Identifier: MIT
// The order in which incidents are listed.
#pragma once

#include "analysis/incidents/candidate.h"

namespace kparse::analysis::incidents {

/// High confidence comes first, except that a cause always comes before its effects. Client trouble that begins with a
/// fault that a broker reports counts as such an effect, and its next step says so if they share a broker, a topic or a
/// client.
void put_in_order(std::vector<Candidate>& all);

}  // namespace kparse::analysis::incidents
