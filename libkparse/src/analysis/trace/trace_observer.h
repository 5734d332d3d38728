// SPDX-License-Identifier: MIT
// Events to the ways of records.
#pragma once

#include <algorithm>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "analysis/common/model.h"
#include "analysis/trace/clients.h"
#include "analysis/trace/delay_join.h"
#include "analysis/trace/offset_sink.h"
#include "analysis/trace/origin.h"
#include "capture/hash_table.h"
#include "kparse/analysis/analyzer.h"
#include "kparse/analysis/trace.h"
#include "kparse/connection_map.h"
#include "kparse/saturate.h"
#include "kparse/value_decoder.h"

namespace kparse::analysis::trace {

/// What was asked for: a record's key or trace id.
struct Marked {
  PartitionKey partition;
  std::int64_t offset = -1;  ///< of a record that waits for its answer: its place in `written`
  std::size_t written = ~std::size_t{0};
  std::uint32_t mark = 0;
};

class TraceObserver final : public Analyzer {
 public:
  TraceObserver(Model&, const Options&);

  // With Options::delays_only the result is Shard::delays, else Shard::trace.
  void snapshot(Summary& summary) const override { TraceObserver(*this).finish(summary); }
  void finish(Summary&) override;

  Wants wants() const noexcept override { return Wants::groups | Wants::fetches | Wants::share | Wants::batches; }
  void begin_request(const ConversationInfo&, const Request&) override;
  void end_request(const ConversationInfo&, const Request&, const Error&) override;
  void begin_response(const ConversationInfo&, const Response&) override;
  void end_response(const ConversationInfo&, const Response&, const Error&) override;
  void on_records(const RecordsSeen&) override;
  /// With Options::delays_only, in place of on_records(). Not for the fetches of replicas.
  void on_offsets(const OffsetsSeen&);
  void on_batch(const BatchSeen& b) override {
    if (b.sequence != Sequence::none) follow_resends(b);
  }
  void on_produce_answered(const ProduceAnswered&) override;
  void on_group_call(const GroupCall&) override;
  void on_fetch_asked(const FetchAsked&) override;
  void on_partition_fetched(const PartitionFetched&) override;
  void on_share_acquired(const ShareAcquired&) override;
  void on_unanswered(const ConversationInfo&, std::uint64_t serial) override;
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
    explicit Connection(const ConversationInfo& c)
        : broker(static_cast<std::uint32_t>(std::hash<std::string_view>{}(c.server))) {}
    std::uint32_t actor = none, reader = none;
    std::uint32_t broker = 0;  ///< as in Sighting
    bool replica = false;
    std::deque<Waiting> waiting;  ///< by serial and partition
  };
  struct Fetched {
    PartitionKey partition;
    std::int64_t from = -1, to = -1;
  };

  void begin_frame(const ConversationInfo&, std::uint64_t serial);
  std::uint32_t actor();
  void add_ranges(const PartitionKey&, std::span<const OffsetRange>);
  void add_produced(const PartitionKey&, std::uint32_t count, std::int64_t timestamp);
  void follow_resends(const BatchSeen&);
  void stop_waiting(Connection&, std::uint64_t serial);
  void add_fetched();
  void finish_lists(const std::vector<std::uint32_t>& actors_of_readers);
  [[nodiscard]] bool wanted(TopicNumber) const;
  [[nodiscard]] bool mark(const Record&, const DecodedValue& key, const std::string& trace_id, std::string& out) const;
  void add_mark(const PartitionKey&, std::int64_t offset, std::size_t written, std::string&& text);

  Model& model_;
  const model::Connections& context_ = model_.part<model::Connections>();
  Options options_;
  std::shared_ptr<Scratch> scratch_ = std::make_shared<Scratch>();  ///< a copy for a snapshot does not use it
  TopicIndex names_;  ///< its own: the order of the results follows the numbers
  Clients clients_;
  DelayJoin join_;
  TraceSeen seen_;
  ConnectionMap<Connection> connections_;
  std::size_t waiting_ = 0;  ///< of all connections
  /// The first attempt of each batch that may be in the log although no response has given its offset.
  capture::HashMap<BatchId, Sent> unconfirmed_;
  std::map<std::string, std::uint32_t> mark_numbers_;
  std::vector<Marked> marked_;
  std::uint64_t written_out_ = 0, read_out_ = 0, marked_out_ = 0, waiting_out_ = 0, unconfirmed_out_ = 0;

  // The current frame.
  Connection* connection_ = nullptr;
  std::uint64_t serial_ = 0;
  std::size_t waiting_before_ = 0;  ///< the size of Connection::waiting before this request
  bool field_waits_ = false;        ///< the current records field is the last entry of Connection::waiting
  std::vector<Fetched> fetched_;
  std::vector<OffsetRange> ranges_;  ///< of the current records field
  std::size_t trimmed_ = 0;  ///< entries of fetched_ that were compared with their fetch offset
  std::string share_group_;
};

}  // namespace kparse::analysis::trace
