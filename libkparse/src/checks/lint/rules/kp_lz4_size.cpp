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
        << " bytes but holds " << sizes->actual << "; Java ignores that field.";
    });
  }
};

}  // namespace

KPARSE_RULE(Lz4Size, WithContent{Needs::message}, .id = "KP-LZ4-SIZE", .severity = Severity::warning,
            .scope = RuleScope::batch,
            .condition = "An LZ4 frame is valid except that its header declares a wrong content size.",
            .why =
                "Some readers check this field and others skip it, so a broker may store a batch that some "
                "consumers cannot read.",
            .fix = "In the producer, write the size of the uncompressed records, or omit the content size.",
            .example =
                "orders-0 offset 0: the LZ4 frame declares a content size of 99 bytes but holds 8; Java ignores "
                "that field. The broker stored it. Java's consumer reads it, and librdkafka's stops at it.",
            .sources = "Kafka's Lz4BlockInputStream; LZ4 Frame Format");

}  // namespace kparse::lint::kp_lz4_size
