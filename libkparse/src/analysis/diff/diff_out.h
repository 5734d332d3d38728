// SPDX-License-Identifier: MIT
// Differences, written.
#pragma once

#include <vector>

#include "analysis/common/describe.h"
#include "analysis/diff/compare.h"
#include "render/page.h"

namespace kparse::analysis::diff {

/// The member "diff".
void describe(Fields&, const std::vector<Difference>&);
/// For people.
void compose(Page&, const std::vector<Difference>&, bool profiles);

}  // namespace kparse::analysis::diff
