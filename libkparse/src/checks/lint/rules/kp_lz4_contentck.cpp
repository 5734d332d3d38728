// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"
#include "checks/lint/compression/lz4_frame.h"

namespace kparse::lint::kp_lz4_contentck {
namespace {

class Lz4Contentck final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  void end_bad_batch(const RecordsSeen& r, const BatchFacts& f, const Error& e) override {
    const Batch& b = f.batch;
    if (b.codec != Codec::lz4 || e.limit != Limit::payload || !sound(b)) return;
    const Lz4Damage damage = lz4_damage(b.payload, lz4_frame(b.payload), b.opened);
    if (damage == Lz4Damage::none) return;
    found(r, [&](Text& t, const Partition& at) {
      t << at << " offset " << b.base_offset << ": LZ4 " << (damage == Lz4Damage::block ? "block" : "content")
        << " checksum is wrong.";
    });
  }
};

}  // namespace

KPARSE_RULE(Lz4Contentck, WithContent{Needs::message},
            .id = "KP-LZ4-CONTENTCK", .severity = Severity::error,
            .scope = RuleScope::batch,
            .condition =
                "An LZ4 frame has a content checksum or block checksums, and one of them does not match the data.",
            .why = "Readers that verify the checksum cannot decompress the batch, and others miss any damage.",
            .fix = "Check how the producer computes the LZ4 checksums (xxHash32), or leave them out. The batch's CRC "
                   "is correct, so the frame did not change on the way.",
            .example = "orders-0 offset 0: LZ4 content checksum is wrong. The broker stored it. Java's consumer reads"
                       " it, and librdkafka's stops at it.",
            .sources = "KAFKA-20528; kafka#22162");

}  // namespace kparse::lint::kp_lz4_contentck
