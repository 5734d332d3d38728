// SPDX-License-Identifier: MIT
// Differences, written.
#pragma once

#include "analysis/common/describe.h"
#include "analysis/diff/compare.h"
#include "analysis/render/page.h"

namespace kparse::analysis::diff {

/// The members of the document.
void describe(Fields&, const Comparison&);
/// For people.
void compose(Page&, const Comparison&);

}  // namespace kparse::analysis::diff
