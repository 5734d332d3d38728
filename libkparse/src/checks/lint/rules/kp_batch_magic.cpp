// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"

namespace kparse::lint::kp_batch_magic {
namespace {

class BatchMagic final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void end_bad_batch(const RecordsSeen& r, const BatchFacts& f, const Error& e) override {
    lost_ = lost_ || (e.code == Code::badLength && !f.batch.readable);
    if (lost_ || e.code != Code::unknownMagic || f.batch.readable || f.batch.draft || !frame().whole()) return;
    found(r, [&](Text& t, const Partition& at) {
      t << "Batch at " << at << " has magic " << f.batch.magic << ": only 0, 1 and 2 are valid.";
    });
  }
  void end_records(const RecordsSeen&, std::int32_t) override {
    first_ = 2;
    lost_ = false;
  }
  void begin_batch(const RecordsSeen& r, const Batch& b) override {
    if (!produced(r)) return;
    if (b.position == 0) {
      first_ = b.magic;
    } else if (b.magic != first_ && b.readable && !b.draft) {
      found(r, [&](Text& t, const Partition& at) {
        t << "Batch at " << at << " has magic " << b.magic << " after one with magic " << first_ << ".";
      });
    }
  }

 private:
  std::int8_t first_ = 2;
  bool lost_ = false;  ///< a wrong length came before: this is no batch
};

}  // namespace

KPARSE_RULE(BatchMagic, Needs::message, .id = "KP-BATCH-MAGIC", .severity = Severity::error, .scope = RuleScope::batch,
            .condition = "The magic byte is not 0, 1 or 2, or the batches produced to one partition have different "
                         "magic bytes.",
            .why =
                "This is not a Kafka record format: either the writer is wrong, or the reader is at the wrong "
                "position.",
            .fix = "Write magic 2 at byte 16 of each batch, and check the length of any preceding batch.",
            .example = "Batch at orders-0 has magic 3: only 0, 1 and 2 are valid. The broker responded with "
                       "CORRUPT_MESSAGE (2).",
            .sources = "LegacyRecord; DefaultRecordBatch");

}  // namespace kparse::lint::kp_batch_magic
