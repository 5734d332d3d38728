// SPDX-License-Identifier: MIT
// The stories, written.
#pragma once

#include <string>
#include <vector>

#include "kparse/analysis/groups.h"
#include "analysis/common/describe.h"
#include "render/page.h"

namespace kparse::analysis::groups {

/// The members "groups" and "limits".
void describe(Fields&, const GroupsSeen&);
/// For people. `all`: also what is left out when there is much of it.
void compose(Page&, const GroupsSeen&, bool all);

inline constexpr std::string_view role_names[] = {"active", "standby", "warmup"};  ///< by StreamsTask::Role

}  // namespace kparse::analysis::groups
