// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"
#include "protocol/records/message.h"

namespace kparse::lint::kp_legacy_magic {
namespace {

class LegacyMagic final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  void end_packed_batch(const RecordsSeen& r, const BatchFacts& f, const Error&) override {
    const Batch& b = f.batch;
    if (b.magic > 1 || !sound(b)) return;
    int odd = -1;
    each_inner(b.opened, [&](const InnerMessage& m) {
      if (m.magic != static_cast<std::uint8_t>(b.magic)) odd = m.magic;
    });
    if (odd < 0) return;
    found(r, [&](Text& t, const Partition& at) {
      t << "Wrapper message with magic " << b.magic << " at " << at << " contains messages with magic " << odd << ".";
    });
  }
};

}  // namespace

KPARSE_RULE(LegacyMagic, Needs::message, .id = "KP-LEGACY-MAGIC", .severity = Severity::error,
            .scope = RuleScope::batch,
            .condition = "A compressed message with magic 0 or 1 contains a message with a different magic.",
            .why = "Log cleaners and consumers fail on it.",
            .fix = "Write the wrapper and its inner messages with the same magic.",
            .example = "Wrapper message with magic 1 at orders-0 contains messages with magic 0.",
            .sources = "KAFKA-4298; kafka#2019");

}  // namespace kparse::lint::kp_legacy_magic
