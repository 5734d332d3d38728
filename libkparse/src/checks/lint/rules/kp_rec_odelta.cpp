// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"

namespace kparse::lint::kp_rec_odelta {
namespace {

class RecOdelta final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void end_batch(const RecordsSeen& r, const BatchFacts& f, const Error&) override {
    if (f.odd_delta_at < 0 || f.batch.magic != 2 || !produced(r) || !sound(f.batch)) return;
    found(r, [&](Text& t, const Partition& at) {
      t << "Record " << f.odd_delta_at << " of the batch for " << at << " has offsetDelta " << f.odd_delta << ".";
    });
  }
};

}  // namespace

KPARSE_RULE(RecOdelta, Needs::message, .id = "KP-REC-ODELTA", .severity = Severity::error, .scope = RuleScope::record,
            .condition = "In a produced batch, a record's offsetDelta differs from its index. Reported once for each "
                         "batch.",
            .why = "The records get offsets that repeat, go back or belong to the next batch.",
            .fix = "Number the records of a batch 0, 1, 2, ...",
            .example = "Record 1 of the batch for orders-0 has offsetDelta 0. The broker stored it. Java's consumer "
                       "misses records.",
            .sources = "sarama#1013; kop#1992");

}  // namespace kparse::lint::kp_rec_odelta
