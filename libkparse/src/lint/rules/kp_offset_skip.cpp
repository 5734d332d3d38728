// SPDX-License-Identifier: MIT
#include <algorithm>
#include <utility>

#include "kparse/api_key.h"
#include "kparse/saturate.h"
#include "lint/fetched_batches.h"
#include "lint/flat_table.h"
#include "lint/subject.h"
#include "lint/telling.h"

namespace kparse::lint::kp_offset_skip {
namespace {

/// After a longer pause, another member or broker that is not in the capture may have served the records.
constexpr double max_pause_s = 2;

class OffsetSkip final : public Rule {
 public:
  using Rule::Rule;

  [[nodiscard]] Hooks skips(Routine routine) const noexcept override {
    return routine == Routine::produce ? all_hooks : these(Hook::begin_request);
  }

  void begin_request(const Conn& connection, const Request& request) override {
    if (request.api_key != api_key::list_offsets && request.api_key != api_key::offset_fetch) return;
    if (std::int64_t* const time = lookups_.get(client_hash(connection), room_for_clients_))
      *time = request.frame.first.time_ns;
  }

  void on_fetch_asked(const FetchAsked& fetch) override {
    Positions* const positions = consumers_.find(conn());
    if (positions == nullptr) return;
    for (const FetchTarget& target : fetch.named) {
      const Position* const position = positions->find(partition_key(target.topic, target.partition));
      if (position != nullptr && target.offset > saturated_sum(position->next, position->tolerance))
        check(target, *position);
    }
  }

  void begin_response(const Conn& /*connection*/, const Response& /*response*/) override { batches_.clear(); }
  void on_batch(const BatchSeen& batch) override { batches_.add(batch); }
  void on_fetch_answered(const FetchAnswered& fetch) override {
    from_consumer_ = fetch.asked_known && fetch.replica_id < 0;
  }

  void on_partition_fetched(const PartitionFetched& p) override {
    const FetchedBatches::Range* const range = batches_.of(p);
    if (!from_consumer_) return;
    const Response& response = *frames().response;
    Positions& positions = consumers_[conn()];
    const PartitionKey key = partition_key(p.topic, p.partition);
    if (p.error != 0 || p.asked_offset < 0 || p.preferred_read_replica >= 0) return positions.erase(key);
    Position* const position = positions.get(key, room_for_partitions_);
    if (position == nullptr) return;
    const std::int64_t after_records = range != nullptr ? saturated_sum(range->last_ends, 1) : 0;
    *position = {.next = std::max({p.asked_offset, after_records, p.log_start_offset}),
                 .tolerance = p.record_bytes == 0 ? 1 : 0,
                 .high_watermark = p.high_watermark,
                 .asked_ns = response.request_first.time_ns,
                 .answered = response.frame.last};
  }

  void end_response(const Conn& connection, const Response& response, const Error& error) override {
    if (error || !response.frame.whole() || !response.matched) consumers_.erase(connection);
  }
  void on_unanswered(const Conn& connection, const Asked& /*asked*/) override { consumers_.erase(connection); }
  void on_gap(const Conn& connection, const Gap& /*gap*/) override { consumers_.erase(connection); }
  void on_close(const Conn& connection, const Stamp& /*at*/) override { consumers_.erase(connection); }

 private:
  struct Position {
    std::int64_t next = 0;
    std::int64_t tolerance = 0;  ///< Some clients step over one offset when a response is empty.
    std::int64_t high_watermark = -1;
    std::int64_t asked_ns = 0;
    Stamp answered;
  };
  using Positions = FlatTable<PartitionKey, Position, KeyHash>;

  /// No earlier Fetch awaits its response.
  [[nodiscard]] bool caught_up() const {
    return std::ranges::count(conn().outstanding.all(), api_key::fetch, &Asked::api_key) <= 1;
  }

  void check(const FetchTarget& target, const Position& position) {
    if (!caught_up() || seconds_between(position.answered, frames().request->frame.first) > max_pause_s) return;
    // The broker has not named such an offset, so the application chose it.
    if (position.high_watermark >= 0 && target.offset > position.high_watermark) return;
    const std::int64_t* const lookup = lookups_.find(client_hash(conn()));
    if (lookup != nullptr && *lookup >= position.asked_ns) return;
    const std::string name = topic(target.topic);
    hit({.topic = name, .partition = target.partition}, [&](Text& t) {
      t << who(conn()) << " jumped from offset " << position.next << " to " << target.offset
        << (target.offset == position.high_watermark ? " (the high watermark)" : "") << " in "
        << Partition{name, target.partition} << " and skipped "
        << Counted{static_cast<std::uint64_t>(target.offset - position.next), "offset", "offsets"} << ".";
    });
  }

  Room room_for_partitions_{*this, "a connection's partitions"};
  Room room_for_clients_{*this, "clients"};
  PerConnection<Positions> consumers_{model()};
  Bounded<std::uint64_t, std::int64_t> lookups_;  ///< When each client last sent ListOffsets or OffsetFetch.
  FetchedBatches batches_;
  bool from_consumer_ = false;
};

}  // namespace

KPARSE_RULE(OffsetSkip, .id = "KP-OFFSET-SKIP", .severity = Severity::notice, .scope = RuleScope::client,
            .condition =
                "Within 2 s of a Fetch response, a consumer fetches that partition on the same connection at an offset "
                "beyond the records it was sent and up to the high watermark, without a ListOffsets or OffsetFetch "
                "request in between. Gaps left by "
                "compaction or retention do not count.",
            .why = "Unless the application seeks on purpose, it never sees those records.",
            .fix =
                "Check whether the application calls seek. If not, look at the last batch before the jump, since "
                "clients have mishandled transaction markers and empty batches, and update the client.",
            .example =
                "10.0.0.1:50000 (\"t1\") jumped from offset 31 to 5000 (the high watermark) in orders-0 and skipped "
                "4969 offsets.",
            .sources = "Kafka's protocol guide: Fetch", .healthy = true);

}  // namespace kparse::lint::kp_offset_skip
