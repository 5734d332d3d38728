// SPDX-License-Identifier: MIT
#include "checks/lint/compression/lz4_content_size.h"
#include "checks/lint/records/batch_rule.h"

namespace kparse::lint::kp_lz4_size {
namespace {

class Lz4Size final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  void end_bad_batch(const RecordsSeen& r, const BatchFacts& f, const Error& e) override {
    const Batch& b = f.batch;
    if (b.codec != Codec::lz4 || e.limit != Limit::payload || !sound(b)) return;
    const std::optional<Lz4Sizes> sizes = wrong_lz4_content_size(b.payload, b.opened);
    if (!sizes) return;
    found(r, [&](Text& t, const Partition& at) {
      t << at << " offset " << b.base_offset << ": the LZ4 frame declares a content size of " << sizes->declared
        << " bytes but holds " << sizes->actual << "; Java ignores this, but liblz4 rejects it.";
    });
  }
};

}  // namespace

KPARSE_RULE(Lz4Size, WithContent{Needs::message}, .id = "KP-LZ4-SIZE", .severity = Severity::warning,
            .scope = RuleScope::batch,
            .condition = "An LZ4 frame is valid except that its header declares a wrong content size.",
            .why =
                "Kafka's brokers and the Java client skip this field, so the batch is accepted. Consumers that "
                "use liblz4, such as librdkafka, cannot decompress it.",
            .fix = "In the producer, write the size of the uncompressed records, or omit the content size.",
            .example =
                "orders-0 offset 0: the LZ4 frame declares a content size of 99 bytes but holds 8; Java "
                "ignores this, but liblz4 rejects it.",
            .sources = "Kafka's Lz4BlockInputStream; LZ4 Frame Format");

}  // namespace kparse::lint::kp_lz4_size
