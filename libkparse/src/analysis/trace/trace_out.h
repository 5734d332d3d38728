// SPDX-License-Identifier: MIT
// The ways of records, written.
#pragma once

#include <vector>

#include "analysis/common/describe.h"
#include "kparse/analysis/trace.h"
#include "analysis/render/page.h"

namespace kparse::analysis::trace {

/// The members "trace" to "limits".
void describe(Fields&, const TraceSeen&, const Selection&);
/// The member "delayMs".
void describe_delay(Fields&, const Delay&);
/// Rows of TraceSeen::delays as a table, without a title.
void compose_delay_table(Page&, const TraceSeen&, const std::vector<const Delay*>& rows);
/// For people: who waits how long for whose records; `list`: and each record.
void compose(Page&, const TraceSeen&, const Selection&, bool list);

}  // namespace kparse::analysis::trace
