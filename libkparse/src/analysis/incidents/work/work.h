// SPDX-License-Identifier: MIT
// What follows from the measure of work. Call these after all judges, in this order.
#pragma once

#include "analysis/incidents/candidate.h"

namespace kparse::analysis::incidents::work {

/// Adds an incident for attempts that go on without completed work, unless one of `all` is about those failures.
void add_wasted_work(Facts& facts, std::vector<Candidate>& all);

/// Those of the selected cluster, in no order.
[[nodiscard]] std::vector<Application> applications(Facts& facts);

}  // namespace kparse::analysis::incidents::work
