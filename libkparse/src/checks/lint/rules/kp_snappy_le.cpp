// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"
#include "checks/lint/compression/snappy_form.h"

namespace kparse::lint::kp_snappy_le {
namespace {

class SnappyLe final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  void end_packed_batch(const RecordsSeen& r, const BatchFacts& f, const Error&) override {
    const Batch& b = f.batch;
    if (b.codec != Codec::snappy || !sound(b) || snappy_form(b.payload) != SnappyForm::swapped) return;
    found(r, [&](Text& t, const Partition& at) {
      t << Quoted{at.topic} << ": xerial header with byte-swapped version fields (" << Hex{b.payload.subspan(8, 8)}
        << ").";
    });
  }
};

}  // namespace

KPARSE_RULE(SnappyLe, WithContent{Needs::message},
            .id = "KP-SNAPPY-LE", .severity = Severity::notice, .scope = RuleScope::batch,
            .condition =
                "A snappy payload has the 8 magic bytes of xerial framing, but its version numbers make sense only as "
                "little-endian.",
            .why = "A strict reader mistakes it for raw snappy and fails.",
            .fix = "Write both version numbers big-endian.",
            .example = "orders: xerial header with byte-swapped version fields (01 00 00 00 01 00 00 00).",
            .sources = "kafka-python#2414");

}  // namespace kparse::lint::kp_snappy_le
