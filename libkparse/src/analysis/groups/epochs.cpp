// SPDX-License-Identifier: MIT
// GroupState: heartbeats of KIP-848, KIP-932 and KIP-1071.
#include <algorithm>

#include "analysis/groups/group_state.h"

namespace kparse::analysis::groups {
namespace {

constexpr std::int32_t joins = 0;

}  // namespace

// A partition has no owner from when one member lost it until another has it. Back to the same member doesn't count: in
// between it may have been with one that the capture doesn't show.
void GroupState::owner(const PartitionKey& p, std::uint32_t member, const Stamp& at) {
  auto it = owners_.find(p);
  if (it == owners_.end()) {
    if (member == 0 || !budget_->rows.take()) return;
    it = owners_.emplace(p, Owner{}).first;
  }
  Owner& o = it->second;
  if (o.now == member) return;
  if (Member* m = row(o.now)) m->held.erase(p);
  if (Member* m = row(member)) m->held.insert(p);
  if (member == 0) {
    o.last = o.now;
    o.since = at.time_ns;
  } else if (o.now == 0 && o.last != 0 && o.last != member && at.time_ns > o.since) {
    if (budget_->rows.take()) ownerless_.emplace_back(o.since, at.time_ns);
  }
  o.now = member;
}

// What a member has given up is free for others now.
void GroupState::release_partitions(std::uint32_t member, const Partitions& owned, const Stamp& at) {
  const Member& m = *row(member);
  const auto [entry, added] = revoked_.try_emplace(member);
  if (added)
    std::set_difference(m.held.begin(), m.held.end(), m.assigned.begin(), m.assigned.end(),
                        std::back_inserter(entry->second));
  std::erase_if(entry->second, [&](const PartitionKey& p) {
    if (owned.contains(p)) return false;
    if (m.held.contains(p)) owner(p, 0, at);
    return true;
  });
}

bool GroupState::replace_texts(std::set<std::string>& kept, std::set<std::string> texts) {
  budget_->texts.give_back(kept.size());
  const bool fits = budget_->texts.take(texts.size());
  kept = fits ? std::move(texts) : std::set<std::string>();
  return fits;
}

void GroupState::heartbeat_call(const GroupCall& c, const Speaker& s) {
  const std::uint32_t m = member(c.member, c.instance, &s, s.at);
  Member* r = row(m);
  if (r) {
    ++r->heartbeats;
    if (!c.rack.empty()) r->rack = clipped(c.rack, 128);
  }
  if (c.generation == joins) {
    if (Event* e = add(What::join, s, m, 0))
      if (!c.server_assignor.empty()) e->protocol = clipped(c.server_assignor, 128);
    if (r) {
      r->generation = -1;
      r->assigned_known = false;
      r->assigned.clear();
      revoked_.erase(m);
      r->tasks.clear();
    }
  }
  if (!c.server_assignor.empty()) group_.protocol = clipped(c.server_assignor, 128);
  if (r && (c.topics_told || !c.topic_regex.empty())) {
    std::set<std::string> topics;
    for (const std::string_view t : c.topics)
      if (topics.size() < 256) topics.insert(clipped(t));
    std::string regex = c.topic_regex.empty() ? r->topic_regex : clipped(c.topic_regex);
    const bool news = topics != r->topics || regex != r->topic_regex;
    if (news && r->topics_known && c.generation > joins) {
      if (Event* e = add(What::subscribed, s, m, c.generation)) {
        for (const std::string& t : topics) e->reason += (e->reason.empty() ? "" : ", ") + t;
        if (!regex.empty()) e->reason += (e->reason.empty() ? "" : ", ") + regex;
        if (e->reason.empty()) e->reason = "nothing";
        e->reason = kept_text(e->reason);
      }
    }
    r->topics_known = replace_texts(r->topics, std::move(topics));
    r->topic_regex = std::move(regex);
  }
  if (r && c.owned_told && c.generation > joins && group_.kind != GroupKind::share) {
    Partitions owned;
    for (const PartitionRef& p : c.owned) owned.insert({number_of(topics_, p.topic), p.partition});
    release_partitions(m, owned, s.at);
    if (Event* e = add(What::owns, s, m, c.generation)) {
      e->assignment.told = true;
      if (budget_->partitions.take(owned.size() + c.tasks.size())) {
        e->assignment.partitions.assign(owned.begin(), owned.end());
        for (const StreamsTask& t : c.tasks)
          e->assignment.tasks.push_back({t.role, clipped(t.subtopology, 128), t.partition});
      } else {
        e->assignment.cut = true;
      }
    }
  }
}

void GroupState::heartbeat_answer(const GroupCall& c, const GroupAnswer& a, const Speaker& s) {
  const std::uint32_t m = member(a.member.empty() ? c.member : a.member, c.instance, &s, s.at);
  if (a.error != 0) return fault(c, a, s, m);
  Member* r = row(m);
  if (model::leaves(c)) return;
  const std::int32_t before = r ? r->generation : -1;
  if (r) {
    if (c.whole && c.generation == joins && (!std::exchange(r->gone, {}).empty() || r->joined.packet == 0))
      r->joined = s.at;
    r->generation = a.generation;
  }
  if (c.whole && c.generation == joins) add(What::joined, s, m, a.generation);
  if (a.assignment_told) {
    Assignment assignment = assignment_of(a, false);
    Event* e = add(What::assigned, s, m, a.generation);
    assign(m, assignment, e, s.at);
    if (e) e->assignment = std::move(assignment);
  } else if (before > 0 && a.generation != before) {
    add(What::epoch, s, m, a.generation);
  }
  if (budget_->texts.left_out() > 0) return;  // Without the earlier status, every heartbeat would be news.
  std::set<std::string> status;  // comes with every answer: only news are events
  for (const std::string_view told : a.status) {
    if (status.size() >= 16) break;
    std::string text = clipped(told);
    if ((!r || !r->status.contains(text)) && !status.contains(text))
      if (Event* e = add(What::status, s, m, a.generation)) e->reason = kept_text(told);
    status.insert(std::move(text));
  }
  if (r) replace_texts(r->status, std::move(status));
}

}  // namespace kparse::analysis::groups
