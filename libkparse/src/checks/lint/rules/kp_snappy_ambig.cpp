// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"
#include "checks/lint/compression/snappy_form.h"

namespace kparse::lint::kp_snappy_ambig {
namespace {

class SnappyAmbig final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  void end_packed_batch(const RecordsSeen& r, const BatchFacts& f, const Error& e) override {
    const Batch& b = f.batch;
    if (b.codec != Codec::snappy || e.limit == Limit::payload || b.payload.empty() || b.payload[0] != 0x82 ||
        !sound(b) || snappy_form(b.payload) != SnappyForm::raw)
      return;
    found(r, [&](Text& t, const Partition& at) {
      t << Quoted{at.topic} << ": a raw snappy payload starts with 0x82, like a xerial header.";
    });
  }
};

}  // namespace

KPARSE_RULE(SnappyAmbig, WithContent{Needs::message},
            .id = "KP-SNAPPY-AMBIG", .severity = Severity::info,
            .scope = RuleScope::batch,
            .condition =
                "A raw snappy payload starts with 0x82, the first byte of the xerial (snappy-java) header, but not "
                "with the rest of that header.",
            .why = "A reader that checks only the first byte mistakes it for xerial framing, and so fails on certain "
                   "payload sizes.",
            .fix = "In the reader, compare all 8 magic bytes of the xerial header.",
            .example = "orders: a raw snappy payload starts with 0x82, like a xerial header.",
            .sources = "snappy-java#142", .healthy = true);

}  // namespace kparse::lint::kp_snappy_ambig
