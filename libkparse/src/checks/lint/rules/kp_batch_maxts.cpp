// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"
#include "checks/lint/records/batch_times.h"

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
      if (w->times.mistake.empty())
        if (const Times times = times_of(f); w->batches.count == 0 || !times.mistake.empty()) w->times = times;
      w->batches.add(frame().first);
    } else if (fetched(r) && !b.has_delete_horizon && std::int64_t{b.count} == std::int64_t{b.last_offset_delta} + 1) {
      found(
          r,
          [&](Text& t, const Partition& at) {
            t << "Batch at " << at << " offset " << b.base_offset << " has ";
            describe(t, times_of(f), "its") << ".";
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
            describe(t << client << " writes ", w.times, "the")
              << " (" << topic << ", " << Counted{w.batches.count, "batch", "batches"} << ").";
          },
          w.batches.count);
    });
  }

 private:
  struct Times {
    std::int64_t stated = 0, largest = 0;
    std::string_view mistake;  ///< Empty if it is in maxTimestamp.
    bool confirmed = false;    ///< The capture's clock agrees with `stated`.
  };
  [[nodiscard]] Times times_of(const BatchFacts& f) const noexcept {
    const std::int64_t now = frame().first.time_ns / 1'000'000, stated = f.batch.max_timestamp;
    return {stated, f.max_time, mistake_in_record_times(f, now), agrees_with_clock(stated, now)};
  }
  static Text& describe(Text& t, const Times& times, std::string_view article) {
    if (times.mistake.empty())
      t << "maxTimestamp " << times.stated;
    else
      t << times.mistake << ": maxTimestamp is " << times.stated
        << (times.confirmed ? ", which agrees with the capture's clock" : "");
    return t << ", but " << article << " largest record timestamp is " << times.largest;
  }

  struct Wrong {
    Tally batches;
    Times times;  ///< Of the first batch that shows a mistake in its records, or else of the first.
    void merge(const Wrong& other) {
      const bool equally_clear = times.mistake.empty() == other.times.mistake.empty();
      if (equally_clear ? other.batches.precedes(batches) : times.mistake.empty()) times = other.times;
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
                "changed them. The finding names baseTimestamp or the deltas instead if their values and the capture's "
                "clock show that they are wrong.",
            .why =
                "A server that trusts maxTimestamp uses it for lookups by time, retention and archiving.",
            .fix = "Correct the field that the finding names first. A record's timestamp is baseTimestamp plus its "
                   "delta, both in milliseconds, and maxTimestamp is the largest of these sums.",
            .example =
                "10.0.0.2:50000 (\"billing\") writes maxTimestamp -1, but the largest record timestamp is "
                "1700000000000 (orders, 1 batch).",
            .sources = "sarama#3108; redpanda#25200", .healthy = true, .instead = instead);

}  // namespace kparse::lint::kp_batch_maxts
