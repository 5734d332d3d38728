// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"
#include "checks/lint/records/broken_records.h"

namespace kparse::lint::kp_rec_trunc {
namespace {

class RecTrunc final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  void end_bad_batch(const RecordsSeen& r, const BatchFacts& f, const Error& e) override {
    const Broken b = find_broken(f, e);
    if (b.fault != Broken::Fault::cut) return;
    found(r, [&](Text& t, const Partition& at) {
      t << "The records in the batch at " << at << " offset " << f.batch.base_offset << " end in the middle of record "
        << b.record << ".";
    });
  }
};

}  // namespace

KPARSE_RULE(RecTrunc, Needs::message, .id = "KP-REC-TRUNC", .severity = Severity::error, .scope = RuleScope::record,
            .condition = "The decompressed data of a complete batch or message ends inside a record or inner message.",
            .why = "The last record cannot be read.",
            .fix = "In the producer, check the record lengths, and finish the compressor before taking its output.",
            .example = "The records in the batch at orders-0 offset 100 end in the middle of record 1. Java's "
                       "consumer stops at it. It has offsets 100 to 101, so a consumer gets past it at offset 102.",
            .sources = "kafka-python#710; kafka-python#713");

}  // namespace kparse::lint::kp_rec_trunc
