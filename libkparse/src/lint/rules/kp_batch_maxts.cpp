// SPDX-License-Identifier: MIT
#include "lint/common/batch_rule.h"

namespace kparse::lint::kp_batch_maxts {
namespace {

constexpr std::string_view instead[] = {"KP-VARINT-RANGE"};

class BatchMaxts final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void end_batch(const RecordsSeen& r, const BatchFacts& f, const Error&) override {
    const Batch& b = f.batch;
    if (b.max_timestamp == f.max_time || !f.complete || f.records == 0 || b.magic != 2 || b.control ||
        b.timestamp_type != TimestampType::CreateTime || !sound(b))
      return;
    if (produced(r)) {
      Wrong* const w = pairs_.of_pair(r);
      if (!w) return;
      if (w->batches.count == 0) {
        w->actual = b.max_timestamp;
        w->expected = f.max_time;
      }
      w->batches.add(frame().first);
    } else if (fetched(r) && !b.has_delete_horizon && std::int64_t{b.count} == std::int64_t{b.last_offset_delta} + 1) {
      found(
          r,
          [&](Text& t, const Partition& at) {
            t << "Batch at " << at << " offset " << b.base_offset << " has maxTimestamp " << b.max_timestamp
              << ", but its largest record timestamp is " << f.max_time << ".";
          },
          1, "fetched");
    }
  }
  void on_finish(const Stamp&) override {
    pairs_.each([&](const Usage& n, const Wrong& w) {
      if (w.batches.count == 0) return;
      found_of_pair(
          n, w.batches.first,
          [&](Text& t, const Who& client, const Quoted& topic) {
            t << client << " writes maxTimestamp " << w.actual << ", but the largest record timestamp is " << w.expected
              << " (" << topic << ", " << Counted{w.batches.count, "batch", "batches"} << ").";
          },
          w.batches.count);
    });
  }

 private:
  struct Wrong {
    Tally batches;
    std::int64_t actual = 0, expected = 0;
    void merge(const Wrong& other) {
      if (other.batches.precedes(batches)) std::tie(actual, expected) = std::tie(other.actual, other.expected);
      batches.merge(other.batches);
    }
  };
  Tallies<Wrong> pairs_{*this};
};

}  // namespace

KPARSE_RULE(BatchMaxts, Needs::message, .id = "KP-BATCH-MAXTS", .severity = Severity::warning,
            .scope = RuleScope::batch,
            .condition =
                "In a produced batch with magic 2 and CreateTime, maxTimestamp differs from the largest record "
                "timestamp. Counted by client and topic. Fetched batches are checked only if compaction has not "
                "changed them.",
            .why =
                "A server that trusts maxTimestamp uses it for lookups by time, retention and archiving.",
            .fix = "Set maxTimestamp to the largest record timestamp in the batch.",
            .example =
                "10.0.0.2:50000 (\"billing\") writes maxTimestamp -1, but the largest record timestamp is "
                "1700000000000 (orders, 1 batch).",
            .sources = "sarama#3108; redpanda#25200", .healthy = true, .instead = instead);

}  // namespace kparse::lint::kp_batch_maxts
