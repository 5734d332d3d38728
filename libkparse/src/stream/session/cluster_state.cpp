// SPDX-License-Identifier: MIT
#include "stream/session/cluster_state.h"

#include <algorithm>
#include <cstring>
#include <limits>

#include "kparse/same.h"

namespace kparse {

TopicKept kept(const TopicRef& t) {
  TopicKept k;
  if (t.id) {
    k.has_id = true;
    std::memcpy(k.id.data(), t.id, k.id.size());
  } else {
    k.name = t.name;
  }
  return k;
}

bool TopicOrder::less(const TopicRef& a, const TopicRef& b) noexcept {
  if (!a.id || !b.id) return a.id || b.id ? !a.id : a.name < b.name;
  return std::memcmp(a.id, b.id, 16) < 0;
}

const Cluster::Leader* Leaders::find(const TopicRef& topic, std::int32_t partition) const noexcept {
  const auto t = topics_.find(topic);
  if (t == topics_.end()) return nullptr;
  const auto p = t->second.find(partition);
  return p == t->second.end() ? nullptr : &p->second;
}

bool Leaders::learn(const TopicRef& topic, std::int32_t partition, const Cluster::Leader& told, std::size_t most,
                    bool is_newest) {
  const bool again = last_ != topics_.end() && (topic.id ? last_->first.has_id && same_id(last_->first.id.data(), topic.id)
                                                         : !last_->first.has_id && same_text(last_->first.name, topic.name));
  if (!again) last_ = topics_.find(topic);
  if (last_ != topics_.end()) {
    if (const auto p = last_->second.find(partition); p != last_->second.end()) {
      const bool recreated = !topic.id && begins_anew(told.epoch, p->second.epoch);
      if (is_newest || recreated || told.epoch < 0 || told.epoch >= p->second.epoch) p->second = told;
      return true;
    }
  }
  if (size_ >= most) return false;
  if (last_ == topics_.end()) last_ = topics_.emplace(kept(topic), OfTopic{}).first;
  last_->second.emplace(partition, told);
  ++size_;
  return true;
}

const FetchSessions::Entries::iterator* FetchSessions::look_up(std::string_view server, std::int32_t id) const {
  const auto s = servers_.find(server);
  if (s == servers_.end()) return nullptr;
  const auto e = s->second.find(id);
  return e == s->second.end() ? nullptr : &e->second;
}

void FetchSessions::drop(Entries::iterator entry) {
  partitions_ -= entry->session.size();
  entry->server->second.erase(entry->id);
  if (entry->server->second.empty()) servers_.erase(entry->server);
  by_use_.erase(entry);
}

void FetchSessions::expire(std::int64_t now_ns, std::int64_t before_ns) {
  now_ns_ = now_ns;
  if (size() <= session_limit / 2 && partitions_ <= partition_limit / 2) return;
  while (!by_use_.empty() && by_use_.front().used_ns < before_ns) drop(by_use_.begin());
}

const FetchSession* FetchSessions::follow(std::string_view server, const FetchAsked& asked) {
  const auto* const found = look_up(server, asked.session_id);
  if (found == nullptr) return nullptr;
  Entry& entry = **found;
  if (entry.next_epoch != asked.session_epoch) {
    drop(*found);
    return nullptr;
  }
  entry.next_epoch = asked.session_epoch == std::numeric_limits<std::int32_t>::max() ? 1 : asked.session_epoch + 1;
  entry.used_ns = now_ns_;
  by_use_.splice(by_use_.end(), by_use_, *found);
  partitions_ -= entry.session.size();
  for (const FetchTarget& t : asked.named) entry.session.put(t);
  for (const PartitionRef& p : asked.forgotten) entry.session.forget(p.topic, p.partition);
  partitions_ += entry.session.size();
  if (partitions_ > partition_limit) {
    ++left_out_;
    drop(*found);
    return nullptr;
  }
  return &entry.session;
}

void FetchSessions::open(std::string_view server, std::int32_t id, std::span<const FetchTarget> targets) {
  close(server, id);
  if (targets.size() > partition_limit) {
    ++left_out_;
    return;
  }
  while (!by_use_.empty() && (size() >= session_limit || partitions_ + targets.size() > partition_limit)) {
    drop(by_use_.begin());
    ++left_out_;
  }
  // It joins the list only when nothing can fail any more.
  Entries added(1);
  Entry& entry = added.front();
  for (const FetchTarget& t : targets) entry.session.put(t);
  entry.id = id;
  entry.used_ns = now_ns_;
  entry.server = servers_.try_emplace(std::string(server)).first;
  entry.server->second.emplace(id, added.begin());
  partitions_ += entry.session.size();
  by_use_.splice(by_use_.end(), added);
}

void FetchSessions::close(std::string_view server, std::int32_t id) {
  if (const auto* const found = look_up(server, id)) drop(*found);
}

const FetchSession* FetchSessions::find(std::string_view server, std::int32_t id) const {
  const auto* const found = look_up(server, id);
  return found == nullptr ? nullptr : &(*found)->session;
}

}  // namespace kparse
