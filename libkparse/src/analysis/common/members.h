// SPDX-License-Identifier: MIT
// Which of a group's member ids count as members.
#pragma once

#include <algorithm>

#include "kparse/analysis/groups.h"

namespace kparse::analysis::groups {

/// Member::gone of an id that the coordinator was never seen to accept. It has a row because events refer to it.
inline constexpr std::string_view not_admitted = "not admitted";

/// Those that were members at any time in the capture.
[[nodiscard]] inline std::vector<Member> admitted_members(const Group& group) {
  std::vector<Member> members = group.members;
  std::erase_if(members, [](const Member& member) { return member.gone == not_admitted; });
  return members;
}

/// Those that are members when the capture ends.
[[nodiscard]] inline std::size_t count_current_members(const Group& group) noexcept {
  return static_cast<std::size_t>(std::ranges::count_if(group.members, [](const Member& m) { return m.gone.empty(); }));
}

[[nodiscard]] inline const std::string& name_shown(const groups::Group& group) noexcept {
  return group.label.empty() ? group.name : group.label;
}

}  // namespace kparse::analysis::groups
