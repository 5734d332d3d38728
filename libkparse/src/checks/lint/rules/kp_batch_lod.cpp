// SPDX-License-Identifier: MIT
#include "base/support/saturate.h"
#include "checks/lint/records/batch_rule.h"

namespace kparse::lint::kp_batch_lod {
namespace {

class BatchLod final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void end_batch(const RecordsSeen& r, const BatchFacts& f, const Error&) override {
    const Batch& b = f.batch;
    if (b.magic != 2 || !sound(b)) return;
    if (produced(r)) {
      // A wrong count alone is KP-BATCH-COUNT's.
      const std::int64_t last = std::int64_t{b.last_offset_delta} + 1;
      if (last == b.count || b.count <= 0 || (f.opened && !f.complete && last == f.records)) return;
      found(r, [&](Text& t, const Partition& at) {
        t << "Batch for " << at << ": " << b.count << " records need lastOffsetDelta " << b.count - 1 << ", but it is "
          << b.last_offset_delta << ".";
      });
      return;
    }
    const std::int64_t delta = saturated_difference(f.last_offset, b.base_offset);
    if (!f.opened || f.records == 0 || delta <= b.last_offset_delta) return;
    found(r, [&](Text& t, const Partition& at) {
      t << "Batch at " << at << " offset " << b.base_offset << ": a record has offsetDelta " << delta
        << ", but lastOffsetDelta is " << b.last_offset_delta << ".";
    });
  }
};

}  // namespace

KPARSE_RULE(BatchLod, Needs::message, .id = "KP-BATCH-LOD", .severity = Severity::error, .scope = RuleScope::batch,
            .condition =
                "In a produced batch, lastOffsetDelta + 1 differs from the record count. In a fetched batch, a "
                "record's offsetDelta exceeds lastOffsetDelta.",
            .why = "The next batch's offsets follow from this field, so offsets overlap or consumers skip records.",
            .fix = "When producing, set lastOffsetDelta to the record count minus 1.",
            .example = "Batch for orders-0: 2 records need lastOffsetDelta 1, but it is 0. The broker responded with "
                       "INVALID_RECORD (87).",
            .sources = "sarama#1026; sarama#1032");

}  // namespace kparse::lint::kp_batch_lod
