// SPDX-License-Identifier: MIT
// Checks that parts belong together, and finds what they lack. All functions throw std::bad_alloc.
#pragma once

#include <vector>

#include "kparse/analysis/parts.h"

namespace kparse::analysis::parts {

/// The parts that read the same files, by Split::shard.
using PartSet = std::vector<Part*>;

/// Sorts the parts into sets, in the order of their first parts. Returns bad_argument if they have different options,
/// or would count a connection twice.
Status sort_into_sets(std::vector<Part>& parts, std::vector<PartSet>& sets);

/// What can be said from the separate parts.
[[nodiscard]] MergeFacts judge_sets(const std::vector<PartSet>& sets);

/// Compares what hosts left to each other with what they kept. `traffic` is the sum of all sets.
void judge_shared_traffic(const SharedTraffic& traffic, MergeFacts& facts);

}  // namespace kparse::analysis::parts
