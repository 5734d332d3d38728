// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"
#include "protocol/records/message.h"

namespace kparse::lint::kp_legacy_inner {
namespace {

class LegacyInner final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  void end_packed_batch(const RecordsSeen& r, const BatchFacts& f, const Error&) override {
    const Batch& b = f.batch;
    if (b.magic != 1 || b.count < 2 || !produced(r) || !sound(b)) return;
    std::int64_t next = 0;
    bool odd = false;
    each_inner(b.opened, [&](const InnerMessage& m) { odd = m.offset != next++ || odd; });
    if (!odd) return;
    found(r, [&](Text& t, const Partition& at) {
      t << who(conn()) << " writes inner offsets ";
      std::int32_t n = 0;
      each_inner(b.opened, [&](const InnerMessage& m) {
        if (n < 5) t << (n > 0 ? ", " : "") << m.offset;
        if (n++ == 5) t << ", ...";
      });
      t << " in a magic 1 wrapper to " << Quoted{at.topic} << ".";
    });
  }
};

}  // namespace

KPARSE_RULE(LegacyInner, Needs::message, .id = "KP-LEGACY-INNER", .severity = Severity::warning,
            .scope = RuleScope::batch,
            .condition =
                "A produced compressed message with magic 1 contains several messages whose offsets are not 0, 1, 2 "
                "and so on. With magic 0 this is normal.",
            .why = "The broker has to recompress every such batch, and Kafka 2.4 rejected it.",
            .fix = "Number the inner messages from 0, or write record batches (magic 2).",
            .example = "10.0.0.2:50000 (\"billing\") writes inner offsets 0, 0 in a magic 1 wrapper to orders.",
            .sources = "sarama#903; KAFKA-9669; kafka-node#1226", .healthy = true);

}  // namespace kparse::lint::kp_legacy_inner
