// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"
#include "checks/lint/compression/zstd_frames.h"

namespace kparse::lint::kp_zstd_frames {
namespace {

class ZstdFramesRule final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  void end_packed_batch(const RecordsSeen& r, const BatchFacts& f, const Error&) override {
    if (f.batch.codec != Codec::zstd || !sound(f.batch)) return;
    const ZstdFrames z = zstd_frames(f.batch.payload);
    if (z.frames + z.skippable < 2) return;
    found(r, [&](Text& t, const Partition& at) {
      t << at << " offset " << f.batch.base_offset << ": " << z.frames + z.skippable << " concatenated zstd frames.";
    });
  }
};

}  // namespace

KPARSE_RULE(ZstdFramesRule, WithContent{Needs::message},
            .id = "KP-ZSTD-FRAMES", .severity = Severity::info,
            .scope = RuleScope::batch, .condition = "A zstd payload has more than one frame, including skippable "
                                                    "frames. For other codecs, see KP-JOINED-STREAMS.",
            .why = "Readers that decode only one frame lose the rest.",
            .fix = "In the reader, decompress to the end of the payload.",
            .example = "orders-0 offset 0: 2 concatenated zstd frames.", .sources = "kafka-python-ng#202",
            .healthy = true);

}  // namespace kparse::lint::kp_zstd_frames
