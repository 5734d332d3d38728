// SPDX-License-Identifier: MIT
// What connections know together of fetch sessions and producers, and the rest of what Cluster keeps. All tables are
// bounded; what finds them full is counted.
#pragma once

#include <list>
#include <map>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>

#include "kparse/cluster.h"
#include "kparse/events.h"
#include "kparse/fetch_session.h"
#include "stream/session/producers.h"

namespace kparse {

[[nodiscard]] TopicKept kept(const TopicRef&);

/// Sessions by broker and id: a client goes on with one over a new connection.
class FetchSessions {
 public:
  static constexpr std::size_t max_sessions = 50'000;
  static constexpr std::size_t max_partitions = 500'000;  ///< of all sessions together

  std::size_t session_limit = max_sessions, partition_limit = max_partitions;  ///< At least 1.

  /// After the changes that the request asks for. nullptr: not known, or something is missing between this request and
  /// the one before.
  const FetchSession* follow(std::string_view server, const FetchAsked&);
  void open(std::string_view server, std::int32_t id, std::span<const FetchTarget>);
  void close(std::string_view server, std::int32_t id);
  [[nodiscard]] const FetchSession* find(std::string_view server, std::int32_t id) const;
  [[nodiscard]] std::uint64_t left_out() const noexcept { return left_out_; }
  [[nodiscard]] std::size_t size() const noexcept { return by_use_.size(); }
  /// Sets the clock. If the table is more than half full, drops the sessions that were last used before `before_ns`.
  void expire(std::int64_t now_ns, std::int64_t before_ns);

 private:
  struct Entry;
  using Entries = std::list<Entry>;
  using Servers = std::map<std::string, std::map<std::int32_t, Entries::iterator>, std::less<>>;
  struct Entry {
    FetchSession session;
    Servers::iterator server;
    std::int32_t id = 0, next_epoch = 1;
    std::int64_t used_ns = 0;
  };
  [[nodiscard]] const Entries::iterator* look_up(std::string_view server, std::int32_t id) const;
  void drop(Entries::iterator entry);

  Entries by_use_;  ///< The least recently used first.
  Servers servers_;
  std::size_t partitions_ = 0;
  std::uint64_t left_out_ = 0;
  std::int64_t now_ns_ = 0;
};

/// Whether leader epochs alone show that a topic was created again. A broker that is behind may miss the first
/// election, so epoch 0 after epoch 1 shows nothing.
[[nodiscard]] constexpr bool begins_anew(std::int32_t epoch, std::int32_t known_epoch) noexcept {
  return epoch == 0 && known_epoch > 1;
}

/// Leaders by topic and partition. A topic that comes with many partitions is looked for once.
class Leaders {
 public:
  static constexpr std::size_t limit = 200'000;

  /// nullptr: not known.
  [[nodiscard]] const Cluster::Leader* find(const TopicRef&, std::int32_t partition) const noexcept;
  /// With `is_newest`, it replaces a higher epoch. False: there are `most` already. Throws std::bad_alloc without memory.
  bool learn(const TopicRef&, std::int32_t partition, const Cluster::Leader&, std::size_t most, bool is_newest = false);

 private:
  using OfTopic = std::map<std::int32_t, Cluster::Leader>;
  using Topics = std::map<TopicKept, OfTopic, TopicOrder>;

  Topics topics_;
  Topics::iterator last_ = topics_.end();
  std::size_t size_ = 0;
};

class ClusterState {
 public:
  FetchSessions sessions;
  Producers producers;
  std::size_t leader_limit = Leaders::limit;
  bool keeps_leaders = true;  ///< Only a library user asks a Cluster for them: the analysis has its own model.
  std::uint64_t told_sessions = 0, told_producers = 0;  ///< of what they left out
  std::vector<std::array<std::uint8_t, 16>> inferred;  ///< topic ids that a first pass has named by inference

  /// Keeps the limits.
  void forget_traffic() {
    FetchSessions no_sessions;
    no_sessions.session_limit = sessions.session_limit;
    no_sessions.partition_limit = sessions.partition_limit;
    sessions = std::move(no_sessions);
    producers.entry_limit = std::exchange(producers, {}).entry_limit;
    told_sessions = told_producers = 0;
  }
  [[nodiscard]] static const ClusterState& of(const Cluster& c) noexcept { return const_cast<Cluster&>(c).state(); }

 private:
  friend class Cluster;
  Leaders by_id_, by_name_;
  std::map<std::string, std::unordered_map<std::int16_t, Cluster::Advertised>, std::less<>> advertised_;
  decltype(advertised_)::value_type* last_advertiser_ = nullptr;  ///< A response lists some 70 APIs of one server.
};

}  // namespace kparse
