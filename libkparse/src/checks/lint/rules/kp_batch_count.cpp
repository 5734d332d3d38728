// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"
#include "checks/lint/records/broken_records.h"

namespace kparse::lint::kp_batch_count {
namespace {

class BatchCount final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void end_bad_batch(const RecordsSeen& r, const BatchFacts& f, const Error& e) override {
    if (f.batch.magic != 2 || f.batch.count == 0) return;
    const Broken broken = find_broken(f, e);
    if (broken.fault == Broken::Fault::count) told(r, f, broken);
  }
  void end_batch(const RecordsSeen& r, const BatchFacts& f, const Error& e) override {
    if (f.batch.count != 0 || f.batch.magic != 2 || e || !sound(f.batch)) return;
    if (produced(r) || !f.batch.payload.empty())
      told(r, f, {.fault = Broken::Fault::count, .have = f.batch.payload.size()});
  }

 private:
  void told(const RecordsSeen& r, const BatchFacts& f, const Broken& broken) {
    found(r, [&](Text& t, const Partition& at) {
      t << "Batch at " << at << " declares " << f.batch.count << " records";
      if (f.batch.count > 0) t << ", " << broken.record << " found";
      t << " (" << broken.have << (f.batch.count > 0 || f.batch.codec == Codec::none ? "" : " compressed")
        << " bytes left).";
    });
  }
};

}  // namespace

KPARSE_RULE(BatchCount, Needs::message, .id = "KP-BATCH-COUNT", .severity = Severity::error, .scope = RuleScope::batch,
            .condition =
                "A batch has fewer or more records than its header declares, has bytes left after the last record, or "
                "declares a negative count. In a produced batch, a count of 0 is also invalid. Fetched batches that "
                "compaction has emptied (0 records, no bytes) are reported as KP-COMPACTED, and malformed records "
                "have their own rules.",
            .why = "Readers that trust the count and readers that trust the bytes get different records.",
            .fix =
                "Write the actual record count. Check whether a record was added or dropped after the header was "
                "written.",
            .example = "Batch at orders-0: batches[0].count is 3, but 2 records follow. The broker responded with "
                       "INVALID_RECORD (87).",
            .sources = "KAFKA-5031; kafka#3156");

}  // namespace kparse::lint::kp_batch_count
