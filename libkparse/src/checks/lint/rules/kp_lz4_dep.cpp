// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"
#include "checks/lint/compression/lz4_frame.h"

namespace kparse::lint::kp_lz4_dep {
namespace {

class Lz4Dep final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  void end_packed_batch(const RecordsSeen& r, const BatchFacts& f, const Error&) override {
    const Batch& b = f.batch;
    if (b.codec != Codec::lz4 || !sound(b)) return;
    const Lz4Frame frame = lz4_frame(b.payload);
    if (!frame.is || frame.independent) return;
    found(
        r,
        [&](Text& t, const Partition& at) {
          t << who(conn())
            << (produced(r) ? " writes LZ4 with linked blocks to " : " receives LZ4 with linked blocks from ")
            << Quoted{at.topic} << ".";
        },
        1, produced(r) ? "" : "fetched");
  }
};

}  // namespace

KPARSE_RULE(Lz4Dep, WithContent{Needs::message},
            .id = "KP-LZ4-DEP", .severity = Severity::error, .scope = RuleScope::batch,
            .condition = "An LZ4 frame has bit 5 of its FLG byte clear, which means that its blocks are linked.",
            .why = "Not every reader supports linked blocks.",
            .fix = "Write independent blocks (set bit 5 of FLG).",
            .example = "10.0.0.2:50000 (\"billing\") writes LZ4 with linked blocks to orders. The broker responded "
                       "with UNKNOWN_SERVER_ERROR (-1).",
            .sources = "kafka-python#1476; pykafka#914");

}  // namespace kparse::lint::kp_lz4_dep
