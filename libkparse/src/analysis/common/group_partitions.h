// SPDX-License-Identifier: MIT
// How many partitions a group's lag should cover.
#pragma once

#include <cstdint>
#include <map>

#include "model/consumers/offsets.h"

namespace kparse::analysis {

/// For each group, the partitions that the capture shows of the topics in which it has an offset or has sent a commit.
/// A group reads whole topics, but some clients commit only what has changed, and others run on other hosts.
[[nodiscard]] std::map<const model::Group*, std::int64_t> count_group_partitions(const model::Offsets& offsets,
                                                                                 const model::Partitions& partitions);

}  // namespace kparse::analysis
