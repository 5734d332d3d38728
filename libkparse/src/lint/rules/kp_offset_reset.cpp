// SPDX-License-Identifier: MIT
#include "lint/keys.h"
#include "lint/per_client.h"
#include "lint/subject.h"
#include "lint/telling.h"

namespace kparse::lint::kp_offset_reset {
namespace {

constexpr std::int16_t offset_out_of_range = 1;
/// A consumer that is still without a position after this long has stopped; a later fetch is another run.
constexpr double max_delay_s = 60;

class OffsetReset final : public Rule {
 public:
  using Rule::Rule;

  void on_fetch_answered(const FetchAnswered& fetch) override {
    from_consumer_ = fetch.asked_known && fetch.replica_id < 0;
  }

  void on_partition_fetched(const PartitionFetched& p) override {
    if (p.error != offset_out_of_range || !from_consumer_ || p.asked_offset < 0) return;
    Rejected* const rejected = clients_[conn()].get(partition_key(p.topic, p.partition), room_);
    if (rejected == nullptr) return;
    *rejected = {.offset = p.asked_offset, .at = frames().response->frame.last};
    any_rejected_ = true;
  }

  void on_fetch_asked(const FetchAsked& fetch) override {
    if (!any_rejected_ || fetch.replica_id >= 0) return;
    Partitions& partitions = clients_[conn()];
    if (partitions.empty()) return;
    for (const FetchTarget& target : fetch.named) {
      const PartitionKey key = partition_key(target.topic, target.partition);
      const Rejected* const rejected = partitions.find(key);
      if (rejected == nullptr) continue;
      const bool recent = seconds_between(rejected->at, frames().request->frame.first) <= max_delay_s;
      if (recent && target.offset >= 0 && target.offset != rejected->offset) report(target, rejected->offset);
      partitions.erase(key);
    }
  }

  void on_close(const Conn& connection, const Stamp& /*at*/) override { clients_.close(connection); }

 private:
  struct Rejected {
    std::int64_t offset = -1;
    Stamp at;
  };
  using Partitions = Bounded<PartitionKey, Rejected, KeyHash>;

  void report(const FetchTarget& target, std::int64_t before) {
    const bool forward = target.offset > before;
    const auto distance = static_cast<std::uint64_t>(forward ? target.offset - before : before - target.offset);
    const std::string name = topic(target.topic);
    hit({.topic = name,
         .partition = target.partition,
         .cause = forward ? "forward" : "backward",
         .error_code = offset_out_of_range},
        [&](Text& t) {
          t << who(conn()) << " got OFFSET_OUT_OF_RANGE (1) for " << Partition{name, target.partition} << " at offset "
            << before << " and continued at " << target.offset << (forward ? ", skipping " : ", going back ")
            << Counted{distance, "offset", "offsets"} << ".";
        });
  }

  Room room_{*this, "a client's partitions"};
  PerClient<Partitions> clients_{*this, "clients", Brokers::together};
  bool from_consumer_ = false, any_rejected_ = false;
};

}  // namespace

KPARSE_RULE(
    OffsetReset, .id = "KP-OFFSET-RESET", .severity = Severity::warning, .scope = RuleScope::client,
    .condition =
        "A consumer gets OFFSET_OUT_OF_RANGE (1) from Fetch, and within 60 s fetches that partition at another offset.",
    .why = "auto.offset.reset chose a new position. Going forward skips records; going back may process records again.",
    .fix =
        "If records were skipped, compare the topic's retention with the consumer's lag. If they are read again, look "
        "for a recreated topic or an unclean leader election. auto.offset.reset=none makes the consumer fail instead.",
    .example =
        "10.0.0.1:50000 (\"t1\") got OFFSET_OUT_OF_RANGE (1) for orders-0 at offset 7475 and continued at 10227, "
        "skipping 2752 offsets.",
    .sources = "Consumer configuration: auto.offset.reset");

}  // namespace kparse::lint::kp_offset_reset
