// SPDX-License-Identifier: MIT
// The part of the model that knows which batch is at which offsets, and when such a fact ends.
#pragma once

#include "checks/guarantees/comparison.h"
#include "checks/guarantees/history.h"
#include "checks/guarantees/log_guarantees.h"

namespace kparse::model {

class Logs;

/// A step in the life of a batch. Listeners may add what they know to it.
struct BatchEvent {
  using Source = Logs;
  Log& log;
  LoggedBatch& batch;
};
/// It is in a Produce request, and has the base offset 0.
struct BatchOffered : BatchEvent {
  const BatchSent& sent;
};
/// It has got an error code or, with 0, no response.
struct BatchFailed : BatchEvent {
  std::int16_t error;
  Stamp at;  ///< The response, or else the request.
};
/// It is in the log, and has just been acknowledged or fetched for the first time.
struct BatchPlaced : BatchEvent {
  bool by_fetch;
};

struct FetchedRange {
  std::int64_t base, end;
  std::int64_t absent;  ///< See Comparison.
  bool dense;           ///< Each offset has a record.
};

/// A partition in a consumer's Fetch response, after its batches have been placed.
struct LogFetched {
  using Source = Logs;
  Log& log;
  const PartitionFetched& result;
  std::span<const FetchedRange> batches;
  std::int64_t position;  ///< The requested offset, or -1 if it is not certain.
  bool read_committed;
};

/// The log has lost its newest batches.
struct LogCut {
  using Source = Logs;
  const Log& log;
};

class Logs final : public Part, public Channels<BatchOffered, BatchFailed, BatchPlaced, LogFetched, LogCut> {
 public:
  /// No check visits more batches than this for one event.
  static constexpr int max_visited = 256;
  static constexpr std::int16_t first_metadata_with_ids = 10;

  explicit Logs(Model& model);

  /// For the current message. Null beyond the limit, and for traffic between brokers.
  Log* of(const Partition* partition);
  Log* of(const TopicRef& topic, std::int32_t number) { return of(partitions_.of(topic, number)); }
  /// Null unless a consumer has asked. With another replica id, the result includes records that are not replicated.
  Log* of(const OffsetListed& listed) {
    return traffic_.exchange != nullptr && by_consumer_.find(*traffic_.exchange) != nullptr
               ? of(listed.topic, listed.partition)
               : nullptr;
  }
  /// Whether the capture has had a request to change a configuration, such as a cleanup policy.
  [[nodiscard]] bool is_reconfigured() const noexcept { return reconfigured_; }
  /// Whether the current response must agree with Log::bounds.
  [[nodiscard]] bool is_bound(const Log& log) const noexcept {
    return log.server == traffic_.connection->to && !log.server->shared;
  }
  /// Whether the current server is known to lead the partition.
  [[nodiscard]] bool is_leader(const Log& log) const noexcept {
    return log.leader >= 0 && log.leader == traffic_.connection->to->broker;
  }
  /// The highest value that the current request comes after. Its offset is -1 if there is none.
  [[nodiscard]] SeenOffset known(const RisingOffset& rising) const noexcept {
    if (history_.precedes(rising.newest.at)) return rising.newest;
    return history_.precedes(rising.older.at) ? rising.older : SeenOffset();
  }
  /// The high watermark that the leader had reached before the current request, or -1.
  [[nodiscard]] std::int64_t known_watermark(const Log& log) const noexcept {
    return std::max(known(log.bounds.watermark).offset, known(log.bounds.replicated).offset);
  }
  /// For a last stable offset that seems stuck above the log start. Kafka reads the start first, so records may just
  /// have been deleted up to it. Then it would refuse a fetch `position` below it, and have the new start next time.
  [[nodiscard]] Excuses unseen_deletion(const Log& log, std::int64_t stable, std::int64_t position) const noexcept {
    const bool excluded =
        stable == 0 || (position >= 0 && position < stable) || known(log.bounds.surely_stable).offset >= stable;
    return excluded ? Excuses{0} : excuse::cleaned;
  }
  /// The value that this offset in the current response contradicts, which is then forgotten.
  std::optional<SeenOffset> contradicted(RisingOffset& bound, std::int64_t offset) const noexcept {
    if (offset >= bound.newest.offset) [[likely]]
      return std::nullopt;
    const SeenOffset earlier = known(bound);
    if (offset >= earlier.offset) return std::nullopt;
    bound = {};
    return earlier;
  }
  /// The current response has this log start offset.
  void set_start(Log& log, std::int64_t offset);
  [[nodiscard]] Scratch& scratch() noexcept { return scratch_; }

  /// Adds the partition, and reports the violation unless the topic has been recreated since the evidence. It decides
  /// on the excuses `recreated` and `reelected`. How brokers treat a new log shows nothing, since that changes between
  /// releases. Returns whether it is proven.
  bool report(const Log& log, Violation violation);
  void report(const Log& log, const Guarantee& broken, std::string claim, const Stamp& evidence, std::string fact,
              Excuses open = 0) {
    report(
        log,
        {.guarantee = &broken, .claim = std::move(claim), .evidence = evidence, .fact = std::move(fact), .open = open});
  }
  /// The log has gone back to this offset. If the evidence is from an earlier term, the violation becomes a loss.
  void go_back(Log& log, std::int64_t offset, Violation violation);

  [[nodiscard]] Wants wants() const noexcept override { return Wants::offsets | Wants::batches | Wants::fetches; }
  void begin_request(const ConversationInfo& c, const Request& request) override;
  void on_fetch_asked(const FetchAsked& fetch) override;
  void on_records(const RecordsSeen& seen) override { field_ = seen.records; }
  void on_batch(const BatchSeen& seen) override;
  void on_produce_answered(const ProduceAnswered& answer) override;
  void end_response(const ConversationInfo& c, const Response& response, const Error& error) override;

 private:
  friend Log;
  struct Remove {
    Logs* owner;
    void operator()(Log* log) const noexcept;
  };
  /// The batches of one partition in the current response.
  struct Field {
    const Partition* partition;
    std::size_t begin, end;  ///< In `ranges_`.
    bool complete;
  };
  using Place = std::map<std::int64_t, LoggedBatch>::iterator;

  // In logs.cpp: how long facts last.
  void begin_term(Log& log) const noexcept;
  bool meet_server(Log& log);
  [[nodiscard]] std::int64_t recreated_ns(const Topic& topic) const noexcept;
  [[nodiscard]] Excuses unseen_changes(const Log& log, const Stamp& since) const noexcept;
  void read_recreation(const Response& response);
  void on_failed(const Failed& failed);
  void on_leader_seen(const LeaderSeen& seen);
  void confirm_id(const Partition& partition);
  void on_closed(const Closed& closed);
  void join(const PartitionsJoined& partitions);
  Place erase(Log& log, Place place) noexcept;
  void trim(Log& log, std::size_t limit) noexcept;

  // In log_batches.cpp: which batch is where.
  void on_sent(const BatchSent& sent);
  void on_appended(const Appended& appended);
  void on_no_response(const NoResponse& missing);
  void on_fetched(const Fetched& fetched);
  void keep(Log& log, LoggedBatch& batch, Bytes bytes);
  bool measure(LoggedBatch& batch, Bytes bytes);
  void check_append(Log& log, const LoggedBatch& batch);
  bool competes(Log& log, const LoggedBatch& batch);
  void place_acknowledged(Log& log, LoggedBatch& batch);
  std::int64_t place_fetched(Log& log, LoggedBatch& batch, Bytes bytes);
  Comparison match(Log& log, LoggedBatch& known, LoggedBatch& batch);
  bool dispute(Log& log, LoggedBatch& known, const LoggedBatch& batch, const Comparison& result);
  void insert(Log& log, LoggedBatch& batch, bool by_fetch);

  const Connections& traffic_;
  Partitions& partitions_;
  History& history_;
  const std::size_t max_logs_, max_batches_;
  std::size_t log_count_ = 0, batch_count_ = 0, content_bytes_ = 0;
  Scratch scratch_;
  ProgramSet topic_results_;
  Pool<Log> logs_;
  Slot<Partition, std::unique_ptr<Log, Remove>> by_partition_;
  PerWrite<LoggedBatch> in_flight_;
  PerRequest<bool> by_consumer_;
  PerConnection<bool> has_epochs_;  ///< Its fetches have leader epochs, which the broker checks.
  bool reconfigured_ = false;
  Slot<Server, std::int64_t> closed_;    ///< When it last closed a connection.
  Slot<Topic, std::int64_t> recreated_;  ///< When a server last did not know it, or was creating it.
  /// When a topic was last deleted or created, by a hash of its name. Adding a Topic would change its key in results.
  std::vector<std::int64_t> recreated_names_;
  std::int64_t any_change_ns_ = never_ns;  ///< The newest time in those three.

  // The current message.
  Bytes field_;
  const Partition* appended_ = nullptr;
  const Write* write_ = nullptr;
  std::vector<Field> fields_;
  std::vector<FetchedRange> ranges_;
  std::size_t next_field_ = 0;
};

// Each builds a part that checks some rows of log_guarantees.h.
void follow_log_bounds(Model& model);
void follow_log_lookups(Model& model);
void follow_log_producers(Model& model);
void follow_log_reads(Model& model);
void follow_log_retries(Model& model);
void follow_log_transactions(Model& model);

}  // namespace kparse::model
