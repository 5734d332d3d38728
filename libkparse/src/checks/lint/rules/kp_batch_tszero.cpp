// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"
#include "checks/lint/records/batch_times.h"

namespace kparse::lint::kp_batch_tszero {
namespace {

constexpr std::string_view instead[] = {"KP-VARINT-RANGE"};

class BatchTszero final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  [[nodiscard]] Hooks skips(Routine /*kind*/) const noexcept override { return all_hooks; }

  void end_batch(const RecordsSeen& r, const BatchFacts& f, const Error& /*error*/) override {
    const Batch& b = f.batch;
    if (f.min_time != 0 || !produced(r) || !f.complete || f.records == 0 || b.control || !sound(b) ||
        b.timestamp_type != TimestampType::CreateTime || frame().first.time_ns / 1'000'000 < earliest_real_time)
      return;
    found(r, [&](Text& t, const Partition& at) {
      t << who(conn()) << " writes records to " << Quoted{at.topic} << " with timestamp 0, which is 1970-01-01.";
    });
  }
};

}  // namespace

KPARSE_RULE(
    BatchTszero, Needs::message, .id = "KP-BATCH-TSZERO", .severity = Severity::notice, .scope = RuleScope::batch,
    .condition = "A produced CreateTime record has timestamp 0. Not reported if the capture's own clock was never set.",
    .why =
        "The field was probably left unset. Unless the topic uses LogAppendTime, lookups by time miss such records, "
        "and retention deletes a segment at once if it has no newer ones.",
    .fix = "Set the record's timestamp to the current time in milliseconds.",
    .example = "10.0.0.2:50000 (\"billing\") writes records to orders with timestamp 0, which is 1970-01-01.",
    .sources = "KIP-32; KIP-33", .healthy = true, .instead = instead);

}  // namespace kparse::lint::kp_batch_tszero
