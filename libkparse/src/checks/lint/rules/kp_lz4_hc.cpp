// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"
#include "checks/lint/compression/lz4_frame.h"

namespace kparse::lint::kp_lz4_hc {
namespace {

class Lz4Hc final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  void end_packed_batch(const RecordsSeen& r, const BatchFacts& f, const Error&) override {
    const Batch& b = f.batch;
    if (b.codec != Codec::lz4 || b.magic == 0 || !sound(b)) return;
    const Lz4Frame frame = lz4_frame(b.payload);
    if (!frame.wrong_as_legacy()) return;
    found(r, [&](Text& t, const Partition& at) {
      t << at << ": LZ4 header checksum wrongly includes the magic number (" << Hex{{&frame.header_checksum, 1}}
        << ", expected " << Hex{{&frame.right, 1}} << ").";
    });
  }
};

}  // namespace

KPARSE_RULE(Lz4Hc, WithContent{Needs::message},
            .id = "KP-LZ4-HC", .severity = Severity::warning, .scope = RuleScope::batch,
            .condition =
                "In a batch with magic 1 or 2, the LZ4 header checksum covers the LZ4 magic number and the frame "
                "descriptor. It must cover only the descriptor.",
            .why = "Readers reject such a frame. Kafka itself once made this mistake, and keeps it only for magic 0.",
            .fix = "Compute the checksum over the descriptor only.",
            .example = "orders-0: LZ4 header checksum wrongly includes the magic number (1a, expected 82). Java's "
                       "consumer stops at it. It has offsets 100 to 101, so a consumer gets past it at offset 102.",
            .sources = "KIP-57; kafka-python#522; sarama#875");

}  // namespace kparse::lint::kp_lz4_hc
