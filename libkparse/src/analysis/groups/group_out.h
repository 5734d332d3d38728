// SPDX-License-Identifier: MIT
// The stories, written.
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
