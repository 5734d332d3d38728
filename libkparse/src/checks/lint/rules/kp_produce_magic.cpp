// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"

namespace kparse::lint::kp_produce_magic {
namespace {

class ProduceMagic final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void end_batch(const RecordsSeen& r, const BatchFacts& f, const Error&) override {
    if (f.batch.magic >= 2 || !produced(r) || !f.batch.readable || version() < 3) return;
    found(r, [&](Text& t, const Partition& at) {
      t << "Produce v" << version() << " to " << at << " has message format " << f.batch.magic
        << ": v3 and later require format 2.";
    });
  }
};

}  // namespace

KPARSE_RULE(ProduceMagic, Needs::message, .id = "KP-PRODUCE-MAGIC", .severity = Severity::error,
            .scope = RuleScope::batch,
            .condition = "A Produce request of version 3 or later contains messages with magic 0 or 1.",
            .why = "The broker rejects it with INVALID_RECORD (87) or UNSUPPORTED_FOR_MESSAGE_FORMAT (43).",
            .fix = "Write record batches (magic 2). For brokers before 0.11, use Produce v2.",
            .example = "Produce v7 to orders-0 has message format 1: v3 and later require format 2. The broker "
                       "responded with INVALID_RECORD (87).",
            .sources = "ProduceRequest.validateRecords");

}  // namespace kparse::lint::kp_produce_magic
