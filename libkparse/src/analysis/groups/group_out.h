// SPDX-License-Identifier: MIT
// The stories, written.
//
// The groups with the most lag, errors and rebalances come first. In an event, "assigned" is a member's complete new
// assignment, and "revoked" is what it lost. "synced" counts the members whose SyncGroup response was captured.
// Partitions are "moved" if they have a new owner, and "unassigned" if they have none; JSON lists both in `moved`. An
// assignment that is known only from accepted commits begins with "at least".
//
// For Kafka Streams 2.4 or later, the pause is measured as for cooperative assignors. For Connect's compatible and
// sessioned protocols, it is not measured.
//
// In JSON, `gone` says why a membership ended:
// - "left" and "left for a while": The member left, permanently or temporarily as a static member.
// - "removed": Another client removed it.
// - "fenced": The coordinator rejected its member id, instance id, generation or epoch.
// - "not listed": The next generation or a describe response lacks it, or its instance has a new member id.
// - "no heartbeat": It was silent for its session timeout.
#pragma once

#include <string>
#include <vector>

#include "kparse/analysis/groups.h"
#include "analysis/common/describe.h"
#include "analysis/render/page.h"

namespace kparse::analysis::groups {

struct OverviewRow {
  const Group* group = nullptr;
  std::int64_t lag = -1;                      ///< -1: unknown for every partition
  std::size_t partitions = 0, with_lag = 0;  ///< Those of its topics, and those of them whose lag is known.
  std::uint64_t rebalances = 0, errors = 0;
  bool members_known = false;

  [[nodiscard]] bool is_lower_bound() const noexcept { return with_lag < partitions || group->ends_missed; }
};

[[nodiscard]] OverviewRow overview_of(const Group& g, const GroupsSeen& seen);

/// The members "groups" and "limits".
void describe(Fields&, const GroupsSeen&);
/// For people. `all`: also what is left out when there is much of it.
void compose(Page&, const GroupsSeen&, bool all);

inline constexpr std::string_view role_names[] = {"active", "standby", "warmup"};  ///< by StreamsTask::Role

}  // namespace kparse::analysis::groups
