// SPDX-License-Identifier: MIT
// The traffic over time, as plain data. Times are in nanoseconds unless a member says otherwise.
//
// Buckets are aligned to 1970 and double in width as the capture grows, so timelines can be merged exactly.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "kparse/analysis/histogram.h"
#include "kparse/analysis/table_limit.h"
#include "kparse/analysis/traffic.h"
#include "kparse/fetch_session.h"
#include "kparse/stamp.h"

namespace kparse::analysis::timeline {

/// What a request is for.
enum class Role : std::uint8_t {
  application,
  replication,  ///< Followers' fetches, and what coordinators send to other brokers.
  controller,   ///< To or from a controller, including the metadata log.
  setup,        ///< ApiVersions and SASL, which every kind of connection begins with.
};

/// Consecutive buckets. The one with number n begins at n * Timeline::step_ns().
template <class Bucket>
struct Buckets {
  std::int64_t first = 0;  ///< The number of values[0].
  std::vector<Bucket> values;
};

/// A message counts in the bucket in which it is complete.
struct Counts {
  std::uint64_t requests = 0, responses = 0;
  std::uint64_t errors = 0;                             ///< Responses with an error code.
  std::uint64_t request_bytes = 0, response_bytes = 0;  ///< Of messages. For a topic, of its record sets.
  std::uint64_t produced = 0, fetched = 0;              ///< Records. For a topic, without control records.
  std::uint64_t replicated = 0;                         ///< The part of `fetched` that went to brokers and controllers.
  std::uint64_t throttle_ms = 0;
  std::uint64_t timed = 0;  ///< The latencies in the next two. See Row::latency.
  std::int64_t latency_sum = 0, latency_max = 0;

  void merge(const Counts& other) noexcept;
};

/// How often something happened, and its highest value.
struct Sample {
  std::uint64_t count = 0;
  std::int64_t max = 0;

  void merge(const Sample& other) noexcept;
};

struct Row {
  Buckets<Counts> buckets;
  /// Without requests that wait by design: JoinGroup, SyncGroup, and fetches that keep to their wait. A request that
  /// got no response counts with the time that it was seen to wait, if that is at least a second beyond what it allows.
  /// For a topic, it is the latency of Produce.
  Histogram latency;
  /// Only for a broker. Of the same requests, those known to be waiting when a bucket ended: `max` is the age of
  /// the oldest then. `count` is not used.
  Buckets<Sample> waiting = {};
};

struct GroupLag {
  Buckets<Sample> buckets;  ///< Records behind, over all partitions with a known commit and end.
  std::int64_t peak = 0;
  Stamp at;                     ///< Of the peak.
  std::string cluster_id = {};  ///< Empty if it is not known.
};

struct PartitionLag {
  std::string group;
  std::string client_id;  ///< That had committed last when the peak was reached.
  TopicKept topic;
  std::int32_t partition = -1;
  std::int64_t peak = 0;  ///< Records.
  Stamp at;
};

/// A request that got no response although one was overdue.
struct Unanswered {
  std::int16_t api_key = -1, version = -1;
  std::int64_t waited_ns = 0;  ///< Until its connection or the capture ended.
  Stamp request;
  std::uint64_t conversation = 0;
  std::string client_id, server;
};

struct Timeline {
  static constexpr std::int64_t least_step_ns = 125'000'000;
  static constexpr std::int64_t max_buckets = 128;
  /// Of brokers and of APIs. Topics and groups have the limits of the report, and so many of their series are rendered.
  static constexpr std::size_t max_rows = 500;
  static constexpr std::size_t max_lags = 1'000, max_unanswered = 20;
  /// The upper bounds of the heat map's classes. The last class has none.
  static constexpr std::array<std::int64_t, 11> latency_bounds = {
      100'000,     300'000,     1'000'000,     3'000'000,     10'000'000,    30'000'000,
      100'000'000, 300'000'000, 1'000'000'000, 3'000'000'000, 10'000'000'000};

  std::uint8_t doublings = 0;
  std::int64_t first = 0, end = 0;  ///< The numbers of the first bucket and of the one after the last.

  Row total;
  std::map<Role, Row> roles;
  // Beyond the limit, traffic counts in a row with the key "", -1 or an empty topic.
  std::map<std::string, Row> brokers;  ///< By "ip:port".
  std::map<std::int16_t, Row> apis;    ///< Responses without their request have the key -1.
  std::map<ClusterTopic, Row> topics;  ///< By id if messages used it. Summary::topic_names has the names of ids.
  std::array<Buckets<Sample>, latency_bounds.size() + 1> heat_map;
  Buckets<Sample> rebalances, leader_changes;
  std::map<std::string, GroupLag> groups;
  std::vector<PartitionLag> lags;      ///< The highest first.
  std::vector<Unanswered> unanswered;  ///< The longest wait first.

  std::map<std::pair<Role, std::int16_t>, report::ApiRow> apis_by_role;  ///< Traffic::apis, split.
  std::set<std::pair<std::string, std::string>> internal_clients;        ///< Brokers' own client ids, with their hosts.
  std::vector<TableLimit> limits;

  Timeline();
  Timeline(const Timeline& other);
  Timeline(Timeline&& other) noexcept;
  Timeline& operator=(const Timeline& other);
  Timeline& operator=(Timeline&& other) noexcept;
  ~Timeline();

  [[nodiscard]] std::int64_t step_ns() const noexcept { return least_step_ns << doublings; }
  /// Calls f(buckets) for each Buckets<Counts> and Buckets<Sample> of `timeline`, which may be const.
  template <class Self, class F>
  static void each_series(Self& timeline, const F& f) {
    f(timeline.total.buckets);
    for (auto& [role, row] : timeline.roles) f(row.buckets);
    for (auto& [address, row] : timeline.brokers) f(row.buckets);
    for (auto& [address, row] : timeline.brokers) f(row.waiting);
    for (auto& [key, row] : timeline.apis) f(row.buckets);
    for (auto& [topic, row] : timeline.topics) f(row.buckets);
    for (auto& [group, lag] : timeline.groups) f(lag.buckets);
    for (auto& latencies : timeline.heat_map) f(latencies);
    f(timeline.rebalances);
    f(timeline.leader_changes);
  }
  /// Adds the timeline of other connections. Lag is not added: the higher one is kept. Throws std::bad_alloc.
  void merge(Timeline&& other, std::uint64_t memory_budget = default_memory_budget);
};

}  // namespace kparse::analysis::timeline
