// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"
#include "checks/lint/compression/snappy_form.h"

namespace kparse::lint::kp_snappy_xerial {
namespace {

class SnappyXerial final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  void end_packed_batch(const RecordsSeen& r, const BatchFacts& f, const Error&) override {
    const Batch& b = f.batch;
    if (b.codec != Codec::snappy || !sound(b) || snappy_form(b.payload) != SnappyForm::xerial) return;
    found(r, [&](Text& t, const Partition& at) {
      t << Quoted{at.topic} << ": snappy in xerial framing (version " << load_be<std::int32_t>(b.payload.data() + 8)
        << ", " << Counted{static_cast<std::uint64_t>(snappy_blocks(b.payload)), "block", "blocks"} << ").";
    });
  }
};

}  // namespace

KPARSE_RULE(SnappyXerial, WithContent{Needs::message},
            .id = "KP-SNAPPY-XERIAL", .severity = Severity::info,
            .scope = RuleScope::batch,
            .condition =
                "A snappy payload starts with the 8 magic bytes of xerial (snappy-java) framing and big-endian "
                "version numbers. Counted by client and topic.",
            .why =
                "The Java client, kafka-python, aiokafka, sarama and kafka-go write this framing, but some readers "
                "accept only raw snappy.",
            .fix = "Nothing.", .example = "orders: snappy in xerial framing (version 1, 1 block).",
            .sources = "kafka-python#127", .healthy = true);

}  // namespace kparse::lint::kp_snappy_xerial
