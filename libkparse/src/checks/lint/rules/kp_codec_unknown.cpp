// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"
#include "base/wire/batch_header.h"

namespace kparse::lint::kp_codec_unknown {
namespace {

class CodecUnknown final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  void end_bad_batch(const RecordsSeen& r, const BatchFacts& f, const Error&) override {
    const int codec = f.batch.attributes & batch_format::compression_bits;
    if (codec <= static_cast<int>(Codec::zstd) || !sound(f.batch)) return;
    found(r, [&](Text& t, const Partition& at) {
      t << "Batch at " << at << ": compression codec " << codec << " does not exist.";
    });
  }
};

}  // namespace

KPARSE_RULE(CodecUnknown, Needs::message, .id = "KP-CODEC-UNKNOWN", .severity = Severity::error,
            .scope = RuleScope::batch, .condition = "The compression codec in a batch's attributes is 5, 6 or 7.",
            .why = "No reader can decompress the batch.",
            .fix = "Fix the codec in the attributes: 0 none, 1 gzip, 2 snappy, 3 lz4, 4 zstd.",
            .example = "Batch at orders-0: compression codec 5 does not exist. The broker responded with "
                       "UNKNOWN_SERVER_ERROR (-1).",
            .sources = "Kafka CompressionType");

}  // namespace kparse::lint::kp_codec_unknown
