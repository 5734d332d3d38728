// SPDX-License-Identifier: MIT
// Combines the fetches and commits of each consumer and follower from all brokers, for the table of readers.
#pragma once

#include "analysis/incidents/facts.h"
#include "analysis/incidents/lag/signals.h"

namespace kparse::analysis::incidents::readers {

/// Those of the selected cluster of which anything is known.
[[nodiscard]] std::vector<ReaderState> measure(Facts& facts);

/// For each topic and partition, when an open transaction can explain that a group does not advance there.
[[nodiscard]] std::map<std::pair<std::string, std::int32_t>, PeriodSet> times_held(Facts& facts);

/// Whether the reader has gone back more often, and for longer, than after a rebalance.
[[nodiscard]] bool is_loop(const Row<Rereading>& row);

}  // namespace kparse::analysis::incidents::readers
