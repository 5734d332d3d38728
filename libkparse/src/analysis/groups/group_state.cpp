// SPDX-License-Identifier: MIT
#include "analysis/groups/group_state.h"

#include <algorithm>
#include <limits>

#include "base/support/saturate.h"

#include "base/support/sort_rows.h"
#include "protocol/decode/message_secrets.h"
#include "protocol/schema/credentials.h"
#include "protocol/schema/enums.h"

namespace kparse::analysis::groups {

std::string_view name_of(What w) noexcept {
  switch (w) {
    case What::join:
      return "join";
    case What::member_id:
      return "memberId";
    case What::joined:
      return "joined";
    case What::assigned:
      return "assigned";
    case What::owns:
      return "owns";
    case What::epoch:
      return "epoch";
    case What::generation:
      return "generation";
    case What::rebalance:
      return "rebalance";
    case What::subscribed:
      return "subscribed";
    case What::leave:
      return "leave";
    case What::static_leave:
      return "staticLeave";
    case What::removed:
      return "removed";
    case What::not_listed:
      return "notListed";
    case What::fenced:
      return "fenced";
    case What::status:
      return "status";
    case What::error:
      return "error";
    case What::unanswered:
      return "unanswered";
  }
  return "";
}

namespace {

constexpr std::string_view call_name(GroupCall::Kind k) noexcept {
  switch (k) {
    case GroupCall::Kind::join:
      return "join";
    case GroupCall::Kind::sync:
      return "sync";
    case GroupCall::Kind::heartbeat:
      return "heartbeat";
    case GroupCall::Kind::leave:
      return "leave";
  }
  return "";
}

}  // namespace

GroupState::GroupState(std::string name, Budget& budget, model::Topics& topics) : budget_(&budget), topics_(topics) {
  group_.name = std::move(name);
}

std::string GroupState::kept_text(std::string_view text) {
  std::string kept =
      holds_credential(text, Forms::likely) ? clipped(without_secrets(text, {}, SIZE_MAX)) : clipped(text);
  if (kept.size() > 32 && !budget_->bytes.take(kept.size())) return "...";
  return kept;
}

std::uint32_t GroupState::person(const Speaker& s) {
  const std::string key = s.person.address + '\0' + s.person.client_id;
  const auto it = by_person_.find(key);
  if (it != by_person_.end()) {
    if (!s.person.software.empty()) {
      group_.people[it->second - 1].software = s.person.software;
      group_.people[it->second - 1].software_version = s.person.software_version;
    }
    return it->second;
  }
  if (!budget_->people.take()) return 0;
  group_.people.push_back(s.person);
  return by_person_.emplace(key, static_cast<std::uint32_t>(group_.people.size())).first->second;
}

std::uint32_t GroupState::member(std::string_view id, std::string_view instance, const Speaker* s, const Stamp& at) {
  if (id.empty() || id.size() > 1024) return 0;
  auto it = by_id_.find(id);
  if (it == by_id_.end()) {
    if (!budget_->members.take()) return 0;
    Member& m = group_.members.emplace_back();
    m.member = id;
    m.first = at;
    it = by_id_.emplace(std::string(id), static_cast<std::uint32_t>(group_.members.size())).first;
  }
  Member& m = group_.members[it->second - 1];
  if (!instance.empty()) m.instance = clipped(instance);
  m.last = at;
  if (s) m.person = person(*s);
  return it->second;
}

Event* GroupState::add(What what, const Speaker& s, std::uint32_t member, std::int32_t generation) {
  if (!budget_->events.take()) return nullptr;
  Event& e = group_.events.emplace_back();
  e.what = what;
  e.first = s.first;
  e.at = s.at;
  e.member = member;
  e.generation = generation;
  e.by = person(s);
  return &e;
}

// KIP-429; Kafka Streams (StreamsPartitionAssignor) since 2.4; Connect (KIP-415, KIP-507): its "default" is eager.
bool GroupState::cooperative() const {
  const std::string& type = group_.protocol_type;
  const std::string& name = group_.protocol;
  if (type == "connect") return name == "compatible" || name == "sessioned";
  if (name == "stream") return !old_streams_;
  return name.find("cooperative") != std::string::npos;
}

void GroupState::kind(GroupKind k) {
  group_.kind_known = true;
  group_.kind = k;
  group_.kinds.emplace(kparse::name_of(k));
}

void GroupState::departed(const model::Departed& d, const Speaker& s) {
  using Why = model::Departed::Why;
  static constexpr std::pair<What, std::string_view> by_why[] = {
      {What::leave, "left"},    {What::static_leave, "left for a while"}, {What::removed, "removed"},
      {What::fenced, "fenced"}, {What::not_listed, "not listed"},         {What::not_listed, "not listed"},
      {What::not_listed, "not listed"}, {What::static_leave, "left for a while"}};
  const auto [what, how] = by_why[static_cast<std::size_t>(d.why)];
  const std::string reason = d.why == Why::fenced     ? std::string(error_text(d.entry.error))
                             : d.why == Why::replaced ? "its instance has another member id"
                             : d.why == Why::not_described ? "missing from a describe response"
                                                      : kept_text(d.entry.reason);
  const std::uint32_t number = d.member ? member(d.member->id, d.member->instance, nullptr, s.at) : 0;
  Member* m = row(number);
  const bool named = m && (d.entry.instance.empty() || !d.entry.member.empty());
  const std::int32_t generation = d.why == Why::not_described ? -1
                                  : what == What::not_listed  ? d.group.generation
                                  : named                     ? m->generation
                                                              : -1;
  // The response that fences a member already has its event, and a description does not say when one has left.
  const bool silent = what == What::fenced || d.why == Why::described_as_away;
  if (Event* e = silent ? nullptr : add(what, s, named ? number : 0, generation)) {
    e->reason = reason;
    e->instance = kept_text(d.entry.instance);
    if (what != What::not_listed && group_.kind == GroupKind::classic) e->call = "leave";
  }
  if (!m) return;
  forget_listed(number);
  m->gone = how;
  m->gone_reason = reason;
  m->gone_at = s.at;
  m->assigned.clear();
  revoked_.erase(number);
  m->tasks.clear();
  if (d.why == Why::replaced) return;  // Its partitions stay with its instance.
  const Partitions held = std::move(m->held);
  for (const PartitionKey& p : held) owner(p, 0, s.at);
  m->held.clear();
  if (d.group.members.empty()) owners_.clear();  // without members nothing stands still
}

Assignment GroupState::assignment_of(const GroupAnswer& a, bool raw) {
  Assignment out;
  out.told = a.assignment_told;
  const std::size_t size = a.assigned.size() + a.tasks.size() + (raw ? a.assignment.size() / 8 : 0);
  if (!budget_->partitions.take(size)) {
    out.cut = true;
    return out;
  }
  for (const PartitionRef& p : a.assigned) out.partitions.push_back({number_of(topics_, p.topic), p.partition});
  for (const StreamsTask& t : a.tasks) out.tasks.push_back({t.role, clipped(t.subtopology, 128), t.partition});
  if (raw) out.raw.assign(a.assignment.begin(), a.assignment.end());
  return out;
}

void GroupState::assign(std::uint32_t number, const Assignment& a, Event* event, const Stamp& at) {
  Member* m = row(number);
  if (!m || a.cut) return;
  forget_listed(number);
  const Partitions to(a.partitions.begin(), a.partitions.end());
  if (event) {
    std::set_difference(to.begin(), to.end(), m->assigned.begin(), m->assigned.end(), std::back_inserter(event->added));
    std::set_difference(m->assigned.begin(), m->assigned.end(), to.begin(), to.end(),
                        std::back_inserter(event->removed));
  }
  if (group_.kind == GroupKind::classic && cooperative())
    for (const PartitionKey& p : m->assigned)
      if (!to.contains(p)) owner(p, 0, at);
  m->assigned_known = a.raw.empty() || group_.protocol_type != "consumer";
  m->assigned = to;
  revoked_.erase(number);
  m->tasks = {a.tasks.begin(), a.tasks.end()};
  if (group_.kind == GroupKind::consumer || (group_.kind == GroupKind::classic && cooperative()))
    for (const PartitionKey& p : to) owner(p, number, at);
}

void GroupState::call(const GroupCall& c, const Speaker& s) {
  kind(c.group_kind);
  coordinator(s.person.server);
  if (!c.protocol_type.empty()) group_.protocol_type = clipped(c.protocol_type, 128);
  const std::uint32_t m = c.kind == GroupCall::Kind::leave ? 0 : member(c.member, c.instance, &s, s.at);
  if (c.group_kind != GroupKind::classic) {
    heartbeat_call(c, s);
    return;
  }
  if (c.kind == GroupCall::Kind::join) {
    // Subscriptions of version 0 are of before KIP-429: one such member makes all rebalance eagerly.
    for (const GroupProtocol& p : c.protocols)
      if (p.name == "stream" && p.metadata.size() >= 2 && p.metadata.data()[0] == 0 && p.metadata.data()[1] == 0)
        old_streams_ = true;
    if (Event* e = add(What::join, s, m, -1)) {
      e->reason = kept_text(c.reason);
      e->instance = kept_text(c.instance);
    }
  } else if (c.kind == GroupCall::Kind::heartbeat) {
    if (Member* r = row(m)) ++r->heartbeats;
  }
}

void GroupState::answer(const GroupCall& c, const GroupAnswer& a, const Speaker& s) {
  kind(c.group_kind);
  if (c.group_kind == GroupKind::classic) {
    classic_answer(c, a, s);
  } else {
    heartbeat_answer(c, a, s);
  }
}

// The same fault again is the same event, so that a member which tries for hours isn't hours of events.
void GroupState::fault(const GroupCall& c, const GroupAnswer& a, const Speaker& s, std::uint32_t m) {
  const std::tuple key{m, call_name(c.kind), a.error};
  const auto it = faults_.find(key);
  if (it != faults_.end() && it->second + 64 > group_.events.size()) {
    Event& e = group_.events[it->second];
    if (e.generation == c.generation) {
      ++e.count;
      return;
    }
  }
  Event* e = add(model::is_fencing(a.error) ? What::fenced : What::error, s, m, c.generation);
  if (!e) return;
  e->error = a.error;
  e->call = call_name(c.kind);
  e->reason = kept_text(without_secrets(a.error_message, {}, SIZE_MAX));
  faults_[key] = group_.events.size() - 1;
}

void GroupState::unanswered(const std::string& call, const std::string& id, const Speaker& s) {
  const auto it = by_id_.find(id);
  if (Event* e = add(What::unanswered, s, it == by_id_.end() ? 0 : it->second, -1)) e->reason = call;
}

void GroupState::commit(const OffsetCommit& o, const PartitionKey& key, const Speaker& s) {
  coordinator(s.person.server);
  const std::uint32_t m = member(o.member, o.instance, o.transactional ? nullptr : &s, s.at);
  if (!budget_->commits.take()) return;
  group_.commits.push_back({.first = o.first,
                            .at = o.at,
                            .member = m,
                            .by = person(s),
                            .generation = o.generation,
                            .partition = key,
                            .offset = o.offset,
                            .metadata = kept_text(o.metadata),
                            .transactional_id = kept_text(o.transactional_id),
                            .answered = o.answered,
                            .error = o.error});
}

void GroupState::add_progress(const model::Progress& from, bool current) {
  Progress& p = group_.progress[key_of(*from.partition)];
  p.commits += from.commits;
  p.failed += from.failed;
  if (!current) return;
  (from.by_commit ? p.committed : p.told) = from.committed.offset;
  (from.by_commit ? p.at : p.told_at) = from.committed.at;
  p.told_none = !from.by_commit && from.committed.offset < 0;
}

void GroupState::forget_assignment(std::string_view id, const Speaker& s) {
  if (Member* m = row(member(id, {}, &s, s.at))) m->assigned_known = false;
}

void GroupState::acquired(const ShareAcquired& a, const Speaker& s) {
  const auto records = offsets_in(a.first_offset, a.last_offset);
  if (Member* m = row(member(a.member, {}, &s, s.at))) m->acquired += records;
  const PartitionKey key{number_of(topics_, a.topic), a.partition};
  if (!group_.deliveries.contains(key) && !budget_->rows.take()) return;
  Delivery& d = group_.deliveries[key];
  d.acquired += records;
  if (a.delivery_count > 1) d.redelivered += records;
  d.most_deliveries = std::max(d.most_deliveries, a.delivery_count);
}

void GroupState::acknowledged(const ShareAcknowledged& a, const Speaker& s) {
  const auto records = offsets_in(a.first_offset, a.last_offset);
  const bool done = a.answered && a.error == 0;
  const std::int8_t type = a.type >= 0 && a.type <= 4 ? a.type : std::int8_t{-1};
  Member* m = row(member(a.member, {}, &s, s.at));
  if (m && done) m->acknowledged[type] += records;
  const PartitionKey key{number_of(topics_, a.topic), a.partition};
  if (!group_.deliveries.contains(key) && !budget_->rows.take()) return;
  Delivery& d = group_.deliveries[key];
  if (done) {
    d.acknowledged[type] += records;
  } else {
    (a.answered ? d.failed : d.unanswered) += records;
  }
}

Group GroupState::finish(Budget& budget, const std::function<bool(const Member&)>& still_holds) {
  budget_ = &budget;
  close_generation();
  const bool assigned =
      std::any_of(group_.members.begin(), group_.members.end(), [](const Member& m) { return m.assigned_known; });
  if (group_.kind_known && (group_.kind == GroupKind::consumer || !ownerless_.empty()) && assigned) {
    std::sort(ownerless_.begin(), ownerless_.end());
    std::int64_t sum = 0, end = std::numeric_limits<std::int64_t>::min();
    for (const auto& [from, to] : ownerless_) {
      sum += std::max<std::int64_t>(0, to - std::max(from, end));
      end = std::max(end, to);
    }
    // A member that got its partitions before the capture may have lost them unseen, so zero would be a guess.
    const bool owners_known = std::ranges::all_of(
        group_.members, [](const Member& m) { return m.assigned_known || m.joined.packet != 0 || m.heartbeats == 0; });
    if (sum > 0 || owners_known) group_.standstill_ns = std::max<std::int64_t>(group_.standstill_ns, 0) + sum;
  }
  apply_listed(still_holds);
  sort_rows(group_.events, [](const Event& a, const Event& b) { return earlier(a.at, b.at); });
  sort_rows(group_.commits, [](const Commit& a, const Commit& b) { return earlier(a.at, b.at); });
  return std::move(group_);
}

}  // namespace kparse::analysis::groups
