// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"
#include "checks/lint/compression/zstd_frames.h"

namespace kparse::lint::kp_zstd_nosize {
namespace {

class ZstdNosize final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  void end_packed_batch(const RecordsSeen& r, const BatchFacts& f, const Error&) override {
    if (f.batch.codec != Codec::zstd || !sound(f.batch) || !zstd_frames(f.batch.payload).without_size) return;
    found(r,
          [&](Text& t, const Partition& at) { t << Quoted{at.topic}
              << ": zstd frames do not declare their content size."; });
  }
};

}  // namespace

KPARSE_RULE(ZstdNosize, WithContent{Needs::message},
            .id = "KP-ZSTD-NOSIZE", .severity = Severity::info, .scope = RuleScope::batch,
            .condition = "A zstd frame does not declare its content size. Counted by client and topic.",
            .why = "Readers must decompress it as a stream. The Java client, librdkafka and rskafka write such frames.",
            .fix = "Nothing.",
            .example = "orders: zstd frames do not declare their content size.",
            .sources = "kafka-python-ng#202",
            .healthy = true);

}  // namespace kparse::lint::kp_zstd_nosize
