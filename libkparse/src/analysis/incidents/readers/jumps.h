// SPDX-License-Identifier: MIT
// A consumer's position or a group's committed offset jumps.
#pragma once

#include "analysis/incidents/lines.h"

namespace kparse::analysis::incidents::jumps {

inline constexpr std::int64_t least_jump = 1'000;  ///< A rebalance or an error handler can explain a smaller one.
inline constexpr std::int64_t longest_pause = 60 * second;

/// Subject: client_id, host, topic, the partition as number, and one of these ways as name.
struct Jumps {
  static constexpr const char *reset_forward = "forward", *reset_back = "back", *skip = "skip", *rewind = "rewind",
                              *late_start = "start";
  static constexpr bool numbered_by_partition = true;
  std::uint64_t jumps = 0;
  std::int64_t distance = 0, old_offset = -1;
  std::string new_offset;

  void map(auto as) { as.counter(jumps).sum(distance).newest(old_offset).label(new_offset); }
};
inline constexpr SignalType<Jumps> resets{"offset-resets", longest_pause, 1};

/// Adds a line for each client with jumps of this way. `sentence` has fields for the client, the partition, and the
/// old and the new offset.
void add_lines(Facts& facts, Lines& lines, std::string_view way, bool failure, std::string_view sentence);

}  // namespace kparse::analysis::incidents::jumps
