// SPDX-License-Identifier: MIT
// GroupState: JoinGroup, SyncGroup, Heartbeat, LeaveGroup.
#include <algorithm>
#include <span>

#include "analysis/groups/group_state.h"

#include "base/support/saturate.h"
#include "platform/per_thread.h"
#include "stream/session/consumer_protocol.h"
#include "model/error_code.h"

namespace kparse::analysis::groups {
void GroupState::classic_answer(const GroupCall& c, const GroupAnswer& a, const Speaker& s) {
  using Kind = GroupCall::Kind;
  if (c.kind == Kind::join && (a.error == 0 || a.error == error_code::member_id_required)) return joined(c, a, s);
  const std::uint32_t m = c.kind == Kind::leave ? 0 : member(c.member, c.instance, &s, s.at);
  if (c.kind == Kind::leave) return refused_leave(c, a, s);
  if (a.error == error_code::rebalance_in_progress) {
    // Told with every heartbeat until the member joins again: once is enough.
    const auto& events = group_.events;
    for (std::size_t i = events.size(); i > 0 && i + 64 > events.size(); --i)
      if (events[i - 1].member == m && m != 0) {
        if (events[i - 1].what == What::rebalance && events[i - 1].generation == c.generation) return;
        break;
      }
    if (Event* e = add(What::rebalance, s, m, c.generation)) e->error = a.error;
    return;
  }
  if (a.error != 0) return fault(c, a, s, m);
  if (c.kind == Kind::sync) synced(c, a, s);
}

void GroupState::joined(const GroupCall& c, const GroupAnswer& a, const Speaker& s) {
  const std::uint32_t m = member(a.member.empty() ? c.member : a.member, c.instance, &s, s.at);
  if (a.error == error_code::member_id_required) {
    if (Event* e = add(What::member_id, s, m, -1)) e->error = a.error;
    return;
  }
  if (!a.protocol_type.empty()) group_.protocol_type = clipped(a.protocol_type, 128);
  group_.protocol = clipped(a.protocol, 128);
  if (Member* r = row(m)) {
    if (!r->gone.empty() || r->joined.packet == 0) r->joined = s.at;
    r->gone.clear();
    r->generation = a.generation;
  }
  if (a.generation > now_.number || (a.generation < now_.number && a.generation == 1)) {
    const bool anew = a.generation < now_.number;
    close_generation();
    if (anew) now_ = {};
    now_.number = a.generation;
    now_.leader = clipped(a.leader);
    now_.protocol = clipped(a.protocol, 128);
  }
  if (a.generation == now_.number) {
    if (c.whole) now_.joined.insert(m);
    // A static member that comes back to a generation already at work disturbs nobody. By time: behind lost bytes a
    // connection is heard later than others.
    const bool at_work = !now_.synced.empty() && !earlier(c.at, now_.first_sync);
    if (!at_work && (!now_.begin_known || earlier(c.at, now_.begin))) {
      now_.begin = c.at;
      now_.begin_known = true;
    }
    if (!at_work && before_members_.contains(m) &&
        (!now_.begin_again_known || earlier(c.at, now_.begin_again))) {
      now_.begin_again = c.at;
      now_.begin_again_known = true;
    }
    if (!a.members.empty() && !now_.complete) {
      if (!now_.synced.empty()) now_.patched = true;  // the list is of later than what was heard
      now_.members.clear();
      now_.listed.clear();
      now_.awaited.clear();
      now_.instances.clear();
      for (const GroupMember& listed : a.members)
        if (const std::uint32_t n = member(listed.member, listed.instance, nullptr, s.at)) list(n);
    }
  }
  if (Event* e = add(What::joined, s, m, a.generation)) {
    e->reason = kept_text(c.reason);
    e->leader = clipped(a.leader);
    e->protocol = clipped(a.protocol, 128);
  }
}

void GroupState::list(std::uint32_t m) {
  if (const std::string& instance = row(m)->instance; !instance.empty())
    now_.instances.try_emplace(instance, now_.members.size());
  now_.members.push_back(m);
  now_.listed.insert(m);
  if (!now_.synced.contains(m)) now_.awaited.insert(m);
}

// A static member that came back is another one with the same part.
void GroupState::list_or_replace(std::uint32_t m) {
  const auto place = now_.instances.find(row(m)->instance);
  if (place == now_.instances.end()) return list(m);
  const std::uint32_t old = std::exchange(now_.members[place->second], m);
  now_.plan.erase(old);
  for (std::set<std::uint32_t>* members : {&now_.synced, &now_.listed, &now_.awaited}) members->erase(old);
  now_.listed.insert(m);
  now_.patched = true;
}

static bool undecodable(const GroupAnswer& answer) {
  thread_local platform::PerThread<ConsumerProtocol> protocol;
  return static_cast<bool>(protocol->read(ConsumerProtocol::Payload::assignment, answer.assignment, [](const auto&) {}));
}

void GroupState::synced(const GroupCall& c, const GroupAnswer& a, const Speaker& s) {
  const std::uint32_t m = member(c.member, c.instance, &s, s.at);
  if (!a.protocol_type.empty() && group_.protocol_type.empty())
    group_.protocol_type = clipped(a.protocol_type, 128);
  Assignment assignment = assignment_of(a, a.assigned.empty() && (a.protocol_type != "consumer" || undecodable(a)));
  if (Member* r = row(m)) r->generation = c.generation;
  if (Event* e = add(What::assigned, s, m, c.generation)) {
    assign(m, assignment, e, s.at);
    e->assignment = assignment;
  } else {
    assign(m, assignment, nullptr, s.at);
  }
  if (c.generation > now_.number) {  // its JoinGroup was before the capture, or lost
    close_generation();
    now_.number = c.generation;
    now_.protocol = clipped(a.protocol, 128);
  }
  if (c.generation != now_.number || !m) return;
  if (now_.complete) {
    now_.later.insert(m);
    return;
  }
  if (!now_.members.empty() && !now_.listed.contains(m)) list_or_replace(m);
  now_.plan[m] = std::move(assignment);
  if (now_.synced.empty() || earlier(s.at, now_.first_sync)) now_.first_sync = s.at;
  now_.synced.insert(m);
  now_.awaited.erase(m);
  if (earlier(now_.last_sync, s.at)) {
    now_.last_sync = s.at;
    now_.last_sync_first = s.first;
  }
  now_.complete = !now_.members.empty() && now_.awaited.empty();
}

void GroupState::refused_leave(const GroupCall& c, const GroupAnswer& a, const Speaker& s) {
  for (std::size_t n = 0; n < c.members.size(); ++n) {
    // Before version 3 there is one member and no list of results.
    const std::int16_t error = a.error == 0 && n < a.members.size() ? a.members[n].error : a.error;
    if (error == 0) continue;
    const GroupMember& who = c.members[n];
    const std::uint32_t m = member(who.member, who.instance, nullptr, s.at);
    if (Event* e = add(What::error, s, m, m ? row(m)->generation : -1)) {
      e->reason = kept_text(who.reason);
      e->instance = kept_text(who.instance);
      e->error = error;
      e->call = "leave";
    }
  }
  if (c.members.empty() && a.error != 0) fault(c, a, s, 0);
}

void GroupState::close_generation() {
  if (now_.number < 0) return;
  if (now_.synced.empty()) {  // nobody got its part: the group goes on standing still
    Generation next;
    next.begin_again = now_.begin_again;
    next.begin_again_known = now_.begin_again_known;
    now_ = std::move(next);
    return;
  }
  const Stamp begin = now_.begin_again_known ? now_.begin_again : now_.begin;
  // How long it took is known only if all members were seen to join and to get their part.
  const bool measured = now_.complete && !now_.patched &&
                        (now_.begin_again_known || (now_.begin_known && now_.number == 1)) &&
                        (before_known_ || now_.number == 1) &&
                        std::includes(now_.joined.begin(), now_.joined.end(), now_.synced.begin(), now_.synced.end());
  std::map<PartitionKey, std::uint32_t> owners;
  for (const auto& [m, assignment] : now_.plan)
    for (const PartitionKey& p : assignment.partitions) owners[p] = m;

  if (budget_->events.take()) {
    Event& e = group_.events.emplace_back();
    e.what = What::generation;
    e.at = now_.last_sync;
    e.first = now_.last_sync_first;
    e.generation = now_.number;
    e.leader = now_.leader;
    e.protocol = now_.protocol;
    e.members = static_cast<std::uint32_t>(now_.members.size());
    e.synced = static_cast<std::uint32_t>(now_.synced.size());
    if (!now_.members.empty())
      e.synced = static_cast<std::uint32_t>(std::count_if(now_.members.begin(), now_.members.end(),
                                                          [&](std::uint32_t n) { return now_.synced.contains(n); }));
    for (const auto& [m, assignment] : now_.plan) {
      const std::size_t size = assignment.partitions.size() + assignment.tasks.size() + assignment.raw.size() / 8;
      if (!budget_->partitions.take(size)) continue;
      e.plan.emplace_back(m, assignment);
    }
    // Moves are shown only if the capture has every assignment of this generation and of the previous one.
    e.moved_known = before_known_ && now_.complete && !now_.patched;
    if (e.moved_known) {
      for (const auto& [p, m] : owners) {
        const auto it = before_.find(p);
        const std::uint32_t from = it == before_.end() ? 0 : it->second;
        if (from != m && !same_member(from, m) && budget_->partitions.take())
          e.moved.push_back({p, from, m});
      }
      for (const auto& [p, m] : before_)
        if (!owners.contains(p) && budget_->partitions.take())
          e.moved.push_back({p, m, 0});
    }
    if (measured && !cooperative()) e.standstill_ns = std::max<std::int64_t>(0, now_.last_sync.time_ns - begin.time_ns);
  }
  // What is on its way between Connect's workers isn't followed.
  if (measured && !(cooperative() && group_.protocol_type == "connect")) {
    group_.standstill_ns = std::max<std::int64_t>(group_.standstill_ns, 0);
    if (!cooperative())
      group_.standstill_ns =
          saturated_sum(group_.standstill_ns, std::max<std::int64_t>(0, now_.last_sync.time_ns - begin.time_ns));
  }
  // What members heard is all there is to compare with only if all of them were seen.
  before_known_ = now_.complete && !now_.patched;
  before_ = std::move(owners);
  before_members_ = std::move(now_.synced);
  before_members_.merge(now_.later);
  now_ = {};
}

}  // namespace kparse::analysis::groups
