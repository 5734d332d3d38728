// SPDX-License-Identifier: MIT
#include "model/consumers/groups.h"

#include <algorithm>

#include "model/consumers/group_description.h"
#include "model/error_code.h"

namespace kparse::model {
namespace {

constexpr std::int32_t temporary_leave_epoch = -2;
/// The session layer cuts longer lists.
constexpr std::size_t max_listed_members = 65'536;

void unlink(Group& group, const Member& member) {
  group.members.erase(member.index);
  const auto instance = group.instances.find(member.instance);
  if (instance != group.instances.end() && instance->second == &member) group.instances.erase(instance);
}

}  // namespace

Registry& Group::registry(Model& model) { return model.part<Groups>().groups_; }
Registry& Member::registry(Model& model) { return model.part<Groups>().members_; }

bool is_fencing(std::int16_t error) noexcept {
  return error == error_code::unknown_member_id || error == error_code::illegal_generation ||
         error == error_code::fenced_instance_id || error == error_code::fenced_member_epoch;
}

bool Member::is_member(std::int64_t now_ns) const noexcept {
  if (state != State::admitted) return false;
  // Of a member on another host, the capture may only have a description or the leader's list.
  if (!connection && described_ns != never_ns && described_after == group->rebalances) return true;
  if (!connection && generation >= 0) return generation == group->generation;
  return (now_ns - std::max(seen_ns, described_ns)) / 1'000'000 <=
         (waiting ? std::max(rebalance_timeout_ms, session_timeout_ms) : session_timeout_ms);
}

std::optional<std::int64_t> Group::count_members(std::int64_t now_ns) const noexcept {
  if (!members_known) return std::nullopt;
  return std::ranges::count_if(members, [now_ns](const auto& entry) { return entry.second->is_member(now_ns); });
}

Groups::Groups(Model& model)
    : traffic_(model.part<Connections>()),
      groups_(model, "groups", 10'000),
      members_(model, "group members", 100'000) {}

std::string_view Groups::key(std::uint32_t scope, std::string_view name) const {
  return key_.assign(reinterpret_cast<const char*>(&scope), sizeof scope).append(kept_name(name));
}

Group* Groups::get(std::string_view name) {
  if (name.empty()) return nullptr;
  return groups_.get(key(traffic_.cluster(), name), traffic_.now.time_ns, [&](Group& added) {
    added.name = kept_name(name);
    added.cluster = traffic_.cluster();
  });
}

Member* Groups::get(Group& group, std::string_view id, std::string_view instance) {
  if (id.empty()) return nullptr;
  Member* const member = members_.get(key(group.index, id), traffic_.now.time_ns, [&](Member& added) {
    added.id = kept_name(id);
    added.group = &group;
  });
  if (member != nullptr && member->instance.empty()) member->instance = kept_name(instance);
  return member;
}

Member* Groups::sender(Group& group, const GroupCall& call, std::string_view id) {
  if (call.kind == GroupCall::Kind::leave)
    return call.members.size() == 1 ? get(group, call.members[0].member, {}) : nullptr;
  Member* const member = get(group, id, call.instance);
  if (member == nullptr) return nullptr;
  member->client = traffic_.connection->from;
  member->connection = traffic_.connection->number;
  if (call.session_timeout_ms > 0) member->session_timeout_ms = call.session_timeout_ms;
  if (call.rebalance_timeout_ms > 0) member->rebalance_timeout_ms = call.rebalance_timeout_ms;
  return member;
}

void Groups::admit(Group& group, Member& member) {
  if (std::exchange(member.state, Member::State::admitted) == Member::State::admitted) return;
  group.members_known = true;
  group.members.emplace(member.index, &member);
  if (!member.instance.empty()) group.instances.emplace(member.instance, &member);
}

// It has joined before the capture began.
void Groups::assume_member(Group* group, std::string_view id, std::string_view instance) {
  Member* const member = group != nullptr ? get(*group, id, instance) : nullptr;
  if (member != nullptr && member->state == Member::State::candidate) admit(*group, *member);
}

void Groups::depart(Group& group, Member* member, Departed::Why why, const GroupMember& entry) {
  if (member != nullptr) {
    group.members_known = true;
    unlink(group, *member);
    member->state = why == Departed::Why::fenced ? Member::State::fenced : Member::State::departed;
    member->departed_ns = traffic_.at.time_ns;
  }
  group.changed_ns = traffic_.now.time_ns;
  emit(Departed{traffic_.origin(), group, member, why, entry});
}

void Groups::replace_instance(Group& group, Member& member) {
  if (member.instance.empty()) return;
  Member* const before = std::exchange(group.instances[member.instance], &member);
  if (before != nullptr && before != &member) depart(group, before, Departed::Why::replaced);
}

void Groups::on_group_call(const GroupCall& call) {
  Group* const group = get(call.group);
  if (group == nullptr) return;
  if (!call.protocol_type.empty()) group->protocol_type = kept_name(call.protocol_type);
  Member* const member = sender(*group, call, call.member);
  if (member != nullptr) {
    member->waiting = call.kind == GroupCall::Kind::join || call.kind == GroupCall::Kind::sync;
    if (member->state == Member::State::candidate && !joins(call)) admit(*group, *member);
    // Many clients close the connection without waiting for the response.
    if (member->state == Member::State::admitted && leaves(call)) member->state = Member::State::leaving;
  }
  emit(GroupRequest{traffic_.origin(), *group, member, call});
}

void Groups::follow_generation(Group& group, const GroupCall& call, const GroupAnswer& answer) {
  const bool classic = call.group_kind == GroupKind::classic;
  const std::int32_t generation = classic && !joins(call) ? call.generation : answer.generation;
  // A group that was deleted counts from the start. Any other lower number is that of a member that is behind.
  const bool recreated = joins(call) && generation < group.generation && generation <= (classic ? 1 : 2);
  if (generation <= 0 || (generation <= group.generation && !recreated)) return;
  const std::int32_t previous = std::exchange(group.generation, generation);
  // The generation that a member already had when the capture began is no rebalance.
  const bool had_it = call.kind == GroupCall::Kind::heartbeat && (generation == call.generation || !call.whole);
  if (had_it && (!classic || previous < 0)) return;
  ++group.rebalances;
  group.changed_ns = traffic_.now.time_ns;
  const bool cooperative = classic && answer.protocol.find("cooperative") != std::string_view::npos;
  emit(Rebalanced{traffic_.origin(), group, previous, generation, cooperative});
}

// A member that has crashed sends nothing, but the list that the next leader gets is without it.
void Groups::apply_list(Group& group, const GroupAnswer& answer) {
  bool complete = traffic_.whole && answer.members.size() < max_listed_members;
  for (const GroupMember& entry : answer.members) {
    Member* const member = get(group, entry.member, entry.instance);
    complete = complete && member != nullptr;
    if (member == nullptr) continue;
    member->generation = answer.generation;
    if (member->state != Member::State::candidate) continue;
    admit(group, *member);
    replace_instance(group, *member);
  }
  // A static leader gets the list again when it restarts.
  if (!complete || std::exchange(group.listed_generation, answer.generation) == answer.generation) return;
  for (auto next = group.members.begin(); next != group.members.end();) {
    Member* const member = (next++)->second;
    if (member->generation != answer.generation) depart(group, member, Departed::Why::not_listed);
  }
}

bool Groups::apply_description(const Group& described, const GroupDescription& description, std::int64_t asked_ns) {
  Group& group = groups_.edit(described);
  const std::int64_t now_ns = traffic_.now.time_ns;
  // A change that seems to be in the future is from before the clock was set back.
  if (asked_ns < group.changed_ns && group.changed_ns <= now_ns) return false;
  group.changed_ns = now_ns;
  for (const MemberDescription& entry : description.members) {
    Member* member = members_.find(key(group.index, entry.id));
    if (member == nullptr) member = get(group, entry.id, entry.instance);
    if (member == nullptr) continue;
    if (member->instance.empty()) member->instance = kept_name(entry.instance);
    member->described_ns = now_ns;
    member->described_after = group.rebalances;
    if (member->state == Member::State::leaving) continue;
    if (entry.epoch != temporary_leave_epoch) {
      admit(group, *member);
      replace_instance(group, *member);
    } else if (member->state < Member::State::departed) {
      depart(group, member, Departed::Why::described_as_away);
    }
  }
  if (!description.complete) return true;
  group.described_ns = now_ns;
  group.members_known = group.members_known || description.members.empty();
  for (auto next = group.members.begin(); next != group.members.end();) {
    Member* const member = (next++)->second;
    if (member->state == Member::State::admitted && member->described_ns != now_ns && member->seen_ns <= asked_ns)
      depart(group, member, Departed::Why::not_described);
  }
  return true;
}

Member* Groups::leaver(Group& group, const GroupMember& entry) {
  if (!entry.member.empty()) return get(group, entry.member, entry.instance);
  if (!entry.instance.empty()) {
    const auto found = group.instances.find(entry.instance);
    return found != group.instances.end() ? found->second : nullptr;
  }
  // The capture has cut off the id. It is the member on this connection, if there is only one.
  constexpr std::size_t max_searched = 256;
  const auto is_here = [this](const auto& m) { return m.second->connection == traffic_.connection->number; };
  if (group.members.size() > max_searched || std::ranges::count_if(group.members, is_here) != 1) return nullptr;
  return std::ranges::find_if(group.members, is_here)->second;
}

void Groups::apply_leave(Group& group, const GroupCall& call, const GroupAnswer& answer) {
  if (call.members.empty() && !call.whole) depart(group, leaver(group, {}), Departed::Why::left);
  for (std::size_t n = 0; n < call.members.size(); ++n) {
    if (n < answer.members.size() && answer.members[n].error != 0) continue;
    const GroupMember& entry = call.members[n];
    Member* const member = leaver(group, entry);
    // Only an admin client names the instance alone (KIP-345).
    const bool by_another = entry.member.empty() ? !entry.instance.empty()
                                                 : member != nullptr && member->client != nullptr &&
                                                       member->client->id != traffic_.connection->client_id;
    depart(group, member, by_another ? Departed::Why::removed : Departed::Why::left, entry);
  }
}

void Groups::on_group_answer(const GroupCall& call, const GroupAnswer& answer) {
  Group* const group = get(call.group);
  if (group == nullptr) return;
  Member* const member = sender(*group, call, answer.member.empty() ? call.member : answer.member);
  const bool stays = answer.error == 0 && !leaves(call);
  // A response may arrive after the member has left.
  const bool confirmed = stays && member != nullptr && call.at.time_ns >= member->departed_ns &&
                         (member->state != Member::State::leaving || traffic_.connection->outstanding.empty());
  if (member != nullptr) member->waiting = false;
  if (confirmed) {
    admit(*group, *member);
    member->generation = std::max(answer.generation, call.generation);
  }
  if (stays && (joins(call) || answer.assignment_told)) group->changed_ns = traffic_.now.time_ns;
  if (stays) follow_generation(*group, call, answer);
  emit(GroupResponse{traffic_.origin(), *group, member, call, answer});

  if (confirmed && joins(call)) replace_instance(*group, *member);
  if (stays) {
    if (!answer.members.empty() && answer.generation == group->generation) apply_list(*group, answer);
  } else {
    apply_departure(*group, member, call, answer);
  }
}

void Groups::apply_departure(Group& group, Member* member, const GroupCall& call, const GroupAnswer& answer) {
  using Why = Departed::Why;
  if (answer.error != 0) {
    if (is_fencing(answer.error) && member != nullptr && member->state != Member::State::fenced)
      depart(group, member, Why::fenced, {.error = answer.error});
  } else if (call.kind == GroupCall::Kind::leave) {
    apply_leave(group, call, answer);
  } else {
    depart(group, member, call.generation == temporary_leave_epoch ? Why::left_temporarily : Why::left);
  }
}

void Groups::on_offset_commit(const OffsetCommit& commit) {
  if (commit.error == 0 && !commit.member.empty()) assume_member(get(commit.group), commit.member, commit.instance);
}

void Groups::expire(std::int64_t before_ns) {
  members_.each([&](const Member& member) {
    if (member.seen_ns >= before_ns) return;
    if (member.described_ns >= before_ns) member.seen_ns = before_ns;
    if (!member.connection && member.is_member(traffic_.now.time_ns)) member.seen_ns = member.group->seen_ns;
    if (member.seen_ns < before_ns && member.holders == 0) unlink(groups_.edit(*member.group), member);
  });
  members_.expire(before_ns);
  groups_.expire(before_ns);
}

}  // namespace kparse::model
