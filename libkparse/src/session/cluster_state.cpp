// SPDX-License-Identifier: MIT
#include "session/cluster_state.h"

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

bool Leaders::learn(const TopicRef& topic, std::int32_t partition, const Cluster::Leader& told, std::size_t most) {
  const bool again = last_ != topics_.end() && (topic.id ? last_->first.has_id && same_id(last_->first.id.data(), topic.id)
                                                         : !last_->first.has_id && same_text(last_->first.name, topic.name));
  if (!again) last_ = topics_.find(topic);
  if (last_ != topics_.end()) {
    if (const auto p = last_->second.find(partition); p != last_->second.end()) {
      if (told.epoch < 0 || told.epoch >= p->second.epoch) p->second = told;
      return true;
    }
  }
  if (size_ >= most) return false;
  if (last_ == topics_.end()) last_ = topics_.emplace(kept(topic), OfTopic{}).first;
  last_->second.emplace(partition, told);
  ++size_;
  return true;
}

void FetchSession::put(const FetchTarget& t) {
  auto it = targets_.find(t.topic);
  if (it == targets_.end()) it = targets_.emplace(kept(t.topic), std::map<std::int32_t, Place>{}).first;
  size_ += it->second.insert_or_assign(t.partition, Place{t.offset, t.leader_epoch}).second;
}

void FetchSession::forget(const TopicRef& t, std::int32_t partition) {
  const auto it = targets_.find(t);
  if (it == targets_.end()) return;
  size_ -= it->second.erase(partition);
  if (it->second.empty()) targets_.erase(it);
}

std::int64_t FetchSession::offset(const TopicRef& t, std::int32_t partition) const {
  const auto topic = targets_.find(t);
  if (topic == targets_.end()) return -1;
  const auto it = topic->second.find(partition);
  return it == topic->second.end() ? -1 : it->second.offset;
}

void FetchSessions::drop(std::map<std::string, OfServer, std::less<>>::iterator server, OfServer::iterator entry) {
  partitions_ -= entry->second.session.size();
  --count_;
  server->second.erase(entry);
  if (server->second.empty()) servers_.erase(server);
}

void FetchSessions::drop_oldest() {
  auto oldest_server = servers_.end();
  OfServer::iterator oldest;
  for (auto s = servers_.begin(); s != servers_.end(); ++s)
    for (auto e = s->second.begin(); e != s->second.end(); ++e)
      if (oldest_server == servers_.end() || e->second.used < oldest->second.used) {
        oldest_server = s;
        oldest = e;
      }
  if (oldest_server == servers_.end()) return;
  drop(oldest_server, oldest);
  ++left_out_;
}

const FetchSession* FetchSessions::follow(std::string_view server, const FetchAsked& asked) {
  const auto s = servers_.find(server);
  if (s == servers_.end()) return nullptr;
  const auto e = s->second.find(asked.session_id);
  if (e == s->second.end()) return nullptr;
  Entry& entry = e->second;
  if (entry.next_epoch != asked.session_epoch) {
    drop(s, e);
    return nullptr;
  }
  entry.next_epoch = asked.session_epoch == std::numeric_limits<std::int32_t>::max() ? 1 : asked.session_epoch + 1;
  entry.used = ++uses_;
  partitions_ -= entry.session.size();
  for (const FetchTarget& t : asked.named) entry.session.put(t);
  for (const PartitionRef& p : asked.forgotten) entry.session.forget(p.topic, p.partition);
  partitions_ += entry.session.size();
  if (partitions_ > max_partitions) {
    ++left_out_;
    drop(s, e);
    return nullptr;
  }
  return &entry.session;
}

void FetchSessions::open(std::string_view server, std::int32_t id, std::span<const FetchTarget> targets) {
  close(server, id);
  if (targets.size() > max_partitions) {
    ++left_out_;
    return;
  }
  while (count_ >= max_sessions || (count_ > 0 && partitions_ + targets.size() > max_partitions)) drop_oldest();
  auto s = servers_.find(server);
  if (s == servers_.end()) s = servers_.emplace(std::string(server), OfServer{}).first;
  Entry& entry = s->second[id];
  ++count_;
  entry.used = ++uses_;
  for (const FetchTarget& t : targets) entry.session.put(t);
  partitions_ += entry.session.size();
}

void FetchSessions::close(std::string_view server, std::int32_t id) {
  const auto s = servers_.find(server);
  if (s == servers_.end()) return;
  const auto e = s->second.find(id);
  if (e != s->second.end()) drop(s, e);
}

const FetchSession* FetchSessions::find(std::string_view server, std::int32_t id) const {
  const auto s = servers_.find(server);
  if (s == servers_.end()) return nullptr;
  const auto e = s->second.find(id);
  return e == s->second.end() ? nullptr : &e->second.session;
}

}  // namespace kparse
