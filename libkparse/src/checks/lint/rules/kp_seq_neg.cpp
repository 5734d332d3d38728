// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"

namespace kparse::lint::kp_seq_neg {
namespace {

class SeqNeg final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void end_batch(const RecordsSeen& r, const BatchFacts& f, const Error&) override {
    const Batch& b = f.batch;
    if (b.producer_id < 0 || b.base_sequence >= 0 || b.magic != 2 || !produced(r) || !sound(b)) return;
    found(r, [&](Text& t, const Partition& at) {
      t << "Producer " << b.producer_id << " on " << at << " sends baseSequence " << b.base_sequence << ".";
    });
  }
};

}  // namespace

KPARSE_RULE(SeqNeg, Needs::message, .id = "KP-SEQ-NEG", .severity = Severity::error, .scope = RuleScope::batch,
            .condition = "A produced batch has a producer id but a negative base sequence.",
            .why = "Only a broker's own transaction markers have a producer id and sequence -1.",
            .fix = "Start an idempotent producer's sequence numbers at 0.",
            .example = "Producer 74 on orders-0 sends baseSequence -1. The broker responded with INVALID_RECORD (87).",
            .sources = "ProducerStateManager");

}  // namespace kparse::lint::kp_seq_neg
