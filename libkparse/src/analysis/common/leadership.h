// SPDX-License-Identifier: MIT
// Follows the leader of one partition through what responses say about it.
#pragma once

#include <algorithm>

#include "kparse/analysis/details.h"
#include "kparse/cluster_events.h"

namespace kparse::analysis {

/// Ignores news from an older epoch. Returns whether the leader has changed.
inline bool update_leader(details::Leadership& known, const LeaderTold& told) noexcept {
  if (told.error != 0) ++known.errors;
  if (told.leader < 0 || (told.leader_epoch >= 0 && told.leader_epoch < known.epoch)) return false;
  const bool changed = known.leader != told.leader && known.leader >= 0;
  if (changed) ++known.changes;
  known.leader = told.leader;
  known.epoch = std::max(known.epoch, told.leader_epoch);
  return changed;
}

}  // namespace kparse::analysis
