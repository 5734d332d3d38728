// SPDX-License-Identifier: MIT
// These two explain the candidates of other detectors by an advertised address, or add candidates of their own.
#pragma once

#include "analysis/incidents/candidate.h"

namespace kparse::analysis::incidents {

namespace wrong_addresses {
void explain(Facts& facts, std::vector<Candidate>& all);
/// Whether nothing ever responded at this "ip:port", while the capture shows that its broker was running.
[[nodiscard]] bool is_wrong(Facts& facts, const std::string& address, const Period& period);
}  // namespace wrong_addresses

namespace misrouting {
void explain(Facts& facts, std::vector<Candidate>& all);
}

}  // namespace kparse::analysis::incidents
