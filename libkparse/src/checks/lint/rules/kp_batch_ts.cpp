// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"
#include "protocol/records/message.h"

namespace kparse::lint::kp_batch_ts {
namespace {

constexpr std::string_view instead[] = {"KP-VARINT-RANGE"};

class BatchTs final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void end_batch(const RecordsSeen& r, const BatchFacts& f, const Error&) override {
    const Batch& b = f.batch;
    if (f.negative_time_at < 0 || b.magic < 1 || b.timestamp_type != TimestampType::CreateTime || !produced(r) ||
        b.control || version() < 2 || !sound(b) || holds_old(b))
      return;
    found(r, [&](Text& t, const Partition& at) {
      t << who(conn()) << " writes records without a timestamp (" << f.min_time << ") to " << Quoted{at.topic} << ".";
    });
  }

 private:
  /// Messages of magic 0, which have no time: KP-LEGACY-MAGIC.
  static bool holds_old(const Batch& b) noexcept {
    bool old = false;
    if (b.magic == 1 && b.codec != Codec::none)
      each_inner(b.opened, [&](const InnerMessage& m) { old = old || m.magic == 0; });
    return old;
  }
};

}  // namespace

KPARSE_RULE(BatchTs, Needs::message, .id = "KP-BATCH-TS", .severity = Severity::warning, .scope = RuleScope::batch,
            .condition =
                "A Produce request of version 2 or later has a CreateTime record with a negative timestamp (base "
                "timestamp plus delta; in magic 1, the message's timestamp).",
            .why =
                "In a CreateTime topic, Redpanda's retention deletes such records at once, along with its state for "
                "an idempotent producer, and OUT_OF_ORDER_SEQUENCE_NUMBER follows. Apache Kafka uses the segment "
                "file's time instead.",
            .fix = "Set the record's timestamp when producing.",
            .example = "10.0.0.2:50000 (\"billing\") writes records without a timestamp (-1) to orders.",
            .sources = "redpanda#3824", .instead = instead);

}  // namespace kparse::lint::kp_batch_ts
