// SPDX-License-Identifier: MIT
#include "analysis/groups/group_observer.h"

#include <algorithm>

#include "kparse/analysis/summary.h"
#include "kparse/api_key.h"
#include "kparse/saturate.h"

namespace kparse::analysis::groups {

namespace {

/// A call that is kept while it is open: JoinGroup, LeaveGroup, SyncGroup.
constexpr bool is_kept(std::int16_t key) noexcept {
  return key == api_key::join_group || key == api_key::leave_group || key == api_key::sync_group;
}

}  // namespace

GroupObserver::GroupObserver(Model& model, std::vector<std::string> only, const Budget& budget)
    : only_(std::move(only)), budget_(budget), model_(model) {}

GroupState* GroupObserver::group(std::string_view name) {
  if (name.empty()) return nullptr;
  if (!only_.empty() && std::find(only_.begin(), only_.end(), name) == only_.end()) return nullptr;
  const auto it = groups_.find(name);
  if (it != groups_.end()) return &it->second;
  if (groups_.size() >= max_groups || name.size() > 1024) {
    ++groups_out_;
    return nullptr;
  }
  return &groups_.try_emplace(std::string(name), std::string(name), budget_, topics_).first->second;
}

Speaker GroupObserver::speaker(const Stamp& first, const Stamp& at) const {
  Speaker s;
  if (context_.connection) s.person = person_of(*context_.connection);
  s.first = first;
  s.at = at;
  s.whole = context_.whole;
  return s;
}

void GroupObserver::begin_response(const ConversationInfo& c, const Response& r) {
  if (r.matched && is_kept(r.api_key) && !open_.empty()) open_.take(c, r.serial);
}

void GroupObserver::on_group_call(const GroupCall& c) {
  GroupState* g = group(c.group);
  if (!g) return;
  g->call(c, speaker());
  if (c.group_kind != GroupKind::classic || c.kind == GroupCall::Kind::heartbeat || open_.size() >= 10'000) return;
  open_.at(*context_.connection->info, c.serial) = {.group = std::string(c.group),
                                              .member = std::string(c.member),
                                              .call = c.kind == GroupCall::Kind::join   ? "JoinGroup"
                                                      : c.kind == GroupCall::Kind::sync ? "SyncGroup"
                                                                                        : "LeaveGroup",
                                              .first = c.first,
                                              .at = c.at};
}

void GroupObserver::on_group_answer(const GroupCall& c, const GroupAnswer& a) {
  if (GroupState* g = group(c.group)) g->answer(c, a, speaker());
}

void GroupObserver::on_offset_commit(const OffsetCommit& o) {
  if (GroupState* g = group(o.group)) g->commit(o, speaker());
}

void GroupObserver::on_offset_fetched(const OffsetFetched& o) {
  if (GroupState* g = group(o.group)) g->fetched(o, speaker().at);
}

namespace {
constexpr auto always = [](const auto&) { return true; };
}

template <class Past>
void GroupObserver::end_of(const TopicRef& topic, std::int32_t partition, std::int64_t offset, Past past) {
  const PartitionKey key{topics_.of(topic), partition};
  End* end = ends_.find(key);
  if (!end) {
    if (ends_.size() >= max_ends) {
      ++ends_out_;
      return;
    }
    ends_.add(key) = {offset, context_.at};
  } else if (past(*end)) {
    *end = {offset, context_.at};
  }
}

void GroupObserver::on_offset_listed(const OffsetListed& o) {
  constexpr std::int64_t latest = -1;
  if (o.error == 0 && o.asked == latest && o.isolation == 0 && o.offset >= 0) end_of(o.topic, o.partition, o.offset, always);
}

void GroupObserver::on_partition_fetched(const PartitionFetched& p) {
  if (p.error == 0 && p.high_watermark >= 0) end_of(p.topic, p.partition, p.high_watermark, always);
}

// How many records followed the first isn't said, but that one is there.
void GroupObserver::on_produce_answered(const ProduceAnswered& p) {
  if (p.error != 0 || p.base_offset < 0) return;
  end_of(p.topic, p.partition, saturated_sum(p.base_offset, 1), [&](const End& known) { return known.offset <= p.base_offset; });
}

void GroupObserver::on_share_acquired(const ShareAcquired& a) {
  if (GroupState* g = group(a.group)) g->acquired(a, speaker());
}

void GroupObserver::on_share_acknowledged(const ShareAcknowledged& a) {
  if (GroupState* g = group(a.group)) g->acknowledged(a, speaker());
}

void GroupObserver::on_unanswered(const ConversationInfo& c, std::uint64_t serial) {
  const std::optional<Open> open = open_.take(c, serial);
  if (GroupState* g = open ? group(open->group) : nullptr)
    g->unanswered(std::string(open->call), open->member, speaker(open->first, open->at));
}

void GroupObserver::on_close(const ConversationInfo& c, Stamp) { open_.close(c); }

void GroupObserver::finish(Summary& summary) {
  GroupsSeen& out = summary.shards.back().groups.emplace();
  for (auto& [name, state] : groups_) out.groups.push_back(state.finish(budget_));
  groups_.clear();
  out.topics = topics_.resolved(model_.cluster());
  ends_.each([&](const PartitionKey& key, const End& end) {
    End& mine = out.ends[out.topics.same(key)];
    const bool together = !earlier(mine.at, end.at) && !earlier(end.at, mine.at);
    if (mine.offset < 0 || earlier(mine.at, end.at) || (together && end.offset > mine.offset)) mine = end;
  });
  out.limits = {{"groups", max_groups, groups_out_},
                limit_of("members of groups", budget_.members),
                limit_of("clients of groups", budget_.people),
                limit_of("events of groups", budget_.events),
                limit_of("commits", budget_.commits),
                limit_of("partitions in assignments", budget_.partitions),
                limit_of("partitions of groups", budget_.rows),
                limit_of("long texts of groups", budget_.bytes),
                {"ends of partitions", max_ends, ends_out_},
                {"topics", TopicIndex::limit, topics_.left_out()}};
  add_model_limits(out.limits, model_);
}

}  // namespace kparse::analysis::groups
