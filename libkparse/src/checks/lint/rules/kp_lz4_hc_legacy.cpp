// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"
#include "checks/lint/compression/lz4_frame.h"

namespace kparse::lint::kp_lz4_hc_legacy {
namespace {

class Lz4HcLegacy final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  void end_packed_batch(const RecordsSeen& r, const BatchFacts& f, const Error&) override {
    const Batch& b = f.batch;
    if (b.codec != Codec::lz4 || b.magic != 0 || !sound(b) || !lz4_frame(b.payload).wrong_as_legacy()) return;
    found(r, [&](Text& t, const Partition& at) {
      t << at << ": LZ4 has the legacy header checksum, as expected with magic 0.";
    });
  }
};

}  // namespace

KPARSE_RULE(Lz4HcLegacy, WithContent{Needs::message},
            .id = "KP-LZ4-HC-LEGACY", .severity = Severity::info,
            .scope = RuleScope::batch,
            .condition =
                "Like KP-LZ4-HC, but with magic 0, where this checksum is expected. Brokers also write it when they "
                "down-convert.",
            .why = "Readers must accept both forms of the checksum.", .fix = "Nothing.",
            .example = "orders-0: LZ4 has the legacy header checksum, as expected with magic 0.", .sources = "KIP-57",
            .healthy = true);

}  // namespace kparse::lint::kp_lz4_hc_legacy
