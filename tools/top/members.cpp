// SPDX-License-Identifier: MIT
#include "top/members.h"

#include <algorithm>

namespace kparse::top {

void Members::keep(Group& group, std::string_view member, const GroupCall& call) {
  auto found = group.members.find(member);
  if (found == group.members.end()) {
    if (size_ >= max_members) {
      ++left_out_;
      return;
    }
    found = group.members.emplace(member, Member()).first;
    ++size_;
  }
  found->second.last_ns = call.at.time_ns;
  if (call.session_timeout_ms > 0) found->second.timeout_ns = std::int64_t{call.session_timeout_ms} * 1'000'000;
}

void Members::remove(Group& group, std::string_view member) {
  const auto found = group.members.find(member);
  if (found == group.members.end()) return;
  group.members.erase(found);
  --size_;
}

void Members::update(const GroupCall& call, const GroupAnswer& answer) {
  constexpr std::int16_t unknown_member_id = 25, rebalance_in_progress = 27, fenced_instance_id = 82,
                         fenced_member_epoch = 110;
  const bool accepted = answer.error == 0 || answer.error == rebalance_in_progress;
  const bool expelled =
      answer.error == unknown_member_id || answer.error == fenced_instance_id || answer.error == fenced_member_epoch;
  if (!accepted && !expelled) return;
  auto found = groups_.find(call.group);
  if (found == groups_.end()) {
    if (groups_.size() >= max_members) {
      ++left_out_;
      return;
    }
    found = groups_.emplace(call.group, Group()).first;
  }
  Group& group = found->second;
  group.last_ns = call.at.time_ns;
  const bool classic = call.group_kind == GroupKind::classic;
  if (expelled || call.kind == GroupCall::Kind::leave || (!classic && call.generation < 0)) {
    remove(group, call.member);
    for (const GroupMember& leaving : call.members)
      if (call.kind == GroupCall::Kind::leave) remove(group, leaving.member);
    return;
  }
  // Every member of a classic group joins each generation, so one that has crashed is gone from the next.
  if (classic && call.kind == GroupCall::Kind::join && answer.error == 0 && answer.generation != group.generation) {
    group.generation = answer.generation;
    size_ -= group.members.size();
    group.members.clear();
  }
  const std::string_view member = answer.member.empty() ? call.member : answer.member;
  if (!member.empty()) keep(group, member, call);
}

void Members::expire(std::int64_t now_ns) {
  for (auto& [name, group] : groups_) {
    size_ -= std::erase_if(group.members, [now_ns](const auto& member) {
      return now_ns - member.second.last_ns > member.second.timeout_ns;
    });
  }
  std::erase_if(groups_, [now_ns](const auto& group) {
    return group.second.members.empty() && now_ns - group.second.last_ns > 600'000'000'000;
  });
}

std::optional<std::int64_t> Members::count(std::string_view group) const {
  const auto found = groups_.find(group);
  return found != groups_.end() ? std::optional<std::int64_t>(std::ssize(found->second.members)) : std::nullopt;
}

}  // namespace kparse::top
