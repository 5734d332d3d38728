// SPDX-License-Identifier: MIT
// What summaries of 0.7.0 and earlier have recorded, as lines of the nearest kinds.
#pragma once

#include "analysis/incidents/lines.h"

namespace kparse::analysis::incidents::earlier_releases {

/// Converts the signals that no tracker records any more. Call it once, for a summary of such a release.
void migrate(Observations& observations);

/// The signal that has the converted episodes of a kind.
[[nodiscard]] std::string signal_for(std::string_view kind);

void add_lines(Facts& facts, std::string_view kind, Lines& lines);

}  // namespace kparse::analysis::incidents::earlier_releases
