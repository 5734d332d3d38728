// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"
#include "checks/lint/compression/lz4_frame.h"

namespace kparse::lint::kp_lz4_contentck_seen {
namespace {

class Lz4ContentckSeen final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  void end_packed_batch(const RecordsSeen& r, const BatchFacts& f, const Error& e) override {
    const Batch& b = f.batch;
    if (b.codec != Codec::lz4 || e.limit == Limit::payload || !sound(b)) return;
    const Lz4Frame frame = lz4_frame(b.payload);
    if (!frame.block_checksums && !frame.content_checksum) return;
    found(r, [&](Text& t, const Partition& at) {
      t << Quoted{at.topic} << ": LZ4 frames carry "
        << (!frame.block_checksums    ? "content"
            : !frame.content_checksum ? "block"
                                      : "content and block")
        << " checksums.";
    });
  }
};

}  // namespace

KPARSE_RULE(Lz4ContentckSeen, WithContent{Needs::message},
            .id = "KP-LZ4-CONTENTCK-SEEN", .severity = Severity::info,
            .scope = RuleScope::batch,
            .condition =
                "LZ4 frames have content or block checksums, and they are correct. Counted by client and topic.",
            .why = "This is allowed. The Java client does not verify content checksums.", .fix = "Nothing.",
            .example = "orders: LZ4 frames carry content checksums.", .sources = "KAFKA-20528", .healthy = true);

}  // namespace kparse::lint::kp_lz4_contentck_seen
