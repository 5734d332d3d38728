// SPDX-License-Identifier: MIT
// Events to the ways of records.
#pragma once

#include <algorithm>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "absl/container/node_hash_map.h"
#include "kparse/events.h"
#include "kparse/saturate.h"
#include "analysis/trace/clients.h"
#include "analysis/trace/delay_join.h"
#include "analysis/trace/origin.h"
#include "analysis/trace/trace_rows.h"

namespace kparse::trace {

struct Options {
  RecordOptions records;
  enum class By : std::uint8_t { offset, key, trace_id };
  By by = By::offset;               ///< what Marked are made of
  std::string only;                 ///< this key or trace id; "" all
  std::vector<std::string> topics;  ///< these only, by name; empty: all. Applied in finish(): names may come later
  std::size_t max_written = 500'000, max_read = 500'000, max_marked = 200'000, max_actors = 20'000;
  DelayLimits delays;
  /// Computes the same delays without the lists of records, mostly from batch headers alone.
  bool delays_only = false;
};

class TraceObserver final : public Observer {
 public:
  explicit TraceObserver(const Options&);

  [[nodiscard]] TraceSeen finish(const Cluster& cluster);

  Wants wants() const noexcept override { return Wants::groups | Wants::fetches | Wants::share | Wants::batches; }
  void begin_request(const ConversationInfo&, const Request&) override;
  void end_request(const ConversationInfo&, const Request&, const Error&) override;
  void begin_response(const ConversationInfo&, const Response&) override;
  void end_response(const ConversationInfo&, const Response&, const Error&) override;
  void on_records(const RecordsSeen&) override;
  void on_batch(const BatchSeen& b) override {
    if (b.sequence != Sequence::none) follow_resends(b);
  }
  void on_produce_answered(const ProduceAnswered&) override;
  void on_group_call(const GroupCall&) override;
  void on_fetch_asked(const FetchAsked&) override;
  void on_partition_fetched(const PartitionFetched&) override;
  void on_share_acquired(const ShareAcquired&) override;
  void on_unanswered(const ConversationInfo&, std::uint64_t serial) override;
  void on_limit(const LimitReached&) override;
  void on_close(const ConversationInfo&, Stamp) override;

 private:
  friend struct RecordTaker;
  static constexpr std::uint32_t none = 0xffffffff;
  static constexpr std::size_t max_waiting = 200'000, max_unconfirmed = 100'000;

  /// When a Produce request was on the wire.
  struct Sent {
    Stamp first, at;
    bool whole = true;
  };
  /// Producer id, epoch, base sequence, partition and actor.
  using BatchId = std::tuple<std::int64_t, std::int16_t, std::int32_t, PartitionKey, std::uint32_t>;
  /// The records of one partition of a Produce request that waits for its response.
  struct Waiting {
    std::uint64_t serial = 0;
    PartitionKey partition;
    std::uint32_t count = 0;      ///< 0 once the response has given its result
    std::uint32_t listed = none;  ///< index into TraceSeen::written
    std::int64_t sent_ns = 0;
    bool whole = true;
    std::optional<BatchId> batch;  ///< for an idempotent producer
  };
  struct Connection {
    std::uint32_t actor = none, reader = none;
    std::uint32_t broker = 0;  ///< as in Sighting
    bool replica = false;
    std::deque<Waiting> waiting;  ///< by serial and partition
  };
  struct Fetched {
    PartitionKey partition;
    std::int64_t from = -1, to = -1;
  };

  void begin_frame(const ConversationInfo&, const Frame&, std::uint64_t serial);
  std::uint32_t actor();
  void add_produced(const PartitionKey&, std::uint32_t count, std::int64_t timestamp);
  void follow_resends(const BatchSeen&);
  void stop_waiting(Connection&, std::uint64_t serial);
  void add_fetched();
  void finish_lists(const std::vector<std::uint32_t>& actors_of_readers);
  [[nodiscard]] bool wanted(TopicNumber) const;
  [[nodiscard]] bool mark(const Record&, const std::string& trace_id, std::string& out) const;
  void add_mark(const PartitionKey&, std::int64_t offset, std::size_t written, std::string&& text);

  Options options_;
  Scratch scratch_;
  story::People people_;
  Clients clients_;
  DelayJoin join_;
  TraceSeen seen_;
  absl::node_hash_map<std::uint64_t, Connection> connections_;
  std::size_t waiting_ = 0;  ///< of all connections
  /// The first attempt of each batch that may be in the log although no response has given its offset.
  absl::flat_hash_map<BatchId, Sent> unconfirmed_;
  std::map<std::string, std::uint32_t> mark_numbers_;
  std::vector<Marked> marked_;
  std::map<std::string, story::Limit> event_limits_;
  std::uint64_t written_out_ = 0, read_out_ = 0, marked_out_ = 0, waiting_out_ = 0, unconfirmed_out_ = 0;

  // The current frame.
  const ConversationInfo* conversation_ = nullptr;
  Connection* connection_ = nullptr;
  std::uint64_t serial_ = 0;
  Stamp first_, at_;
  bool whole_ = true;
  std::size_t waiting_before_ = 0;  ///< the size of Connection::waiting before this request
  bool field_waits_ = false;        ///< the current records field is the last entry of Connection::waiting
  std::vector<Fetched> fetched_;
  std::size_t trimmed_ = 0;  ///< entries of fetched_ that were compared with their fetch offset
  std::string share_group_;
};

template <class F>
void each_way(const TraceSeen& seen, F f) {
  auto w = seen.written.begin();
  auto r = seen.read.begin();
  std::vector<const Read*> open;
  std::set<std::uint32_t> readers;
  while (w != seen.written.end() || r != seen.read.end()) {
    // The next partition in either list.
    const bool written_first =
        r == seen.read.end() || (w != seen.written.end() && !seen.names.before(r->partition, w->partition));
    const PartitionKey key = written_first ? w->partition : r->partition;
    auto w_end = w;
    while (w_end != seen.written.end() && w_end->partition == key) ++w_end;
    auto r_end = r;
    while (r_end != seen.read.end() && r_end->partition == key) ++r_end;
    open.clear();
    for (std::int64_t offset = -1;;) {
      // The next offset that anything is about.
      while (w != w_end && saturated_sum(w->base, w->count - 1) <= offset) ++w;
      std::erase_if(open, [&](const Read* x) { return x->to <= offset; });
      std::int64_t next = -1;
      const auto offer = [&](std::int64_t o) {
        if (o > offset && (next < 0 || o < next)) next = o;
      };
      if (w != w_end) offer(std::max(w->base, saturated_sum(offset, 1)));
      if (!open.empty()) offer(saturated_sum(offset, 1));
      if (r != r_end) offer(std::max(r->from, saturated_sum(offset, 1)));
      if (next < 0) break;
      offset = next;
      for (; r != r_end && r->from <= offset; ++r)
        if (r->to >= offset) open.push_back(&*r);
      Way way{.partition = key, .offset = offset, .written = nullptr, .read = {}};
      std::vector<const Read*> all = open;
      std::stable_sort(all.begin(), all.end(),
                       [](const Read* a, const Read* b) { return story::earlier(a->at, b->at); });
      readers.clear();
      for (const Read* x : all)
        if (readers.insert(x->actor).second) way.read.push_back(x);
      const auto searched = w + std::min(w_end - w, max_origins);
      for (auto x = w; x != searched && x->base <= offset && !(way.written && all.empty()); ++x) {
        if (saturated_sum(x->base, x->count - 1) < offset) continue;
        const auto sighting = [](const auto& row) { return Sighting{row.broker, row.at.time_ns}; };
        if (!way.written || is_likelier_origin(sighting(*x), sighting(*way.written), sighting(*all.front())))
          way.written = &*x;
      }
      if (!f(way)) return;
    }
    w = w_end;
    r = r_end;
  }
}

}  // namespace kparse::trace
