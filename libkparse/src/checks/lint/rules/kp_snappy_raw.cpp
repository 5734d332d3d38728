// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"
#include "checks/lint/compression/snappy_form.h"

namespace kparse::lint::kp_snappy_raw {
namespace {

class SnappyRaw final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  void end_packed_batch(const RecordsSeen& r, const BatchFacts& f, const Error& e) override {
    const Batch& b = f.batch;
    if (b.codec != Codec::snappy || e.limit == Limit::payload || !sound(b) || snappy_form(b.payload) != SnappyForm::raw)
      return;
    found(
        r,
        [&](Text& t, const Partition& at) {
          t << who(conn()) << (produced(r) ? " writes raw snappy to " : " receives raw snappy from ")
            << Quoted{at.topic} << ".";
        },
        1, produced(r) ? "" : "fetched");
  }
};

}  // namespace

KPARSE_RULE(SnappyRaw, WithContent{Needs::message},
            .id = "KP-SNAPPY-RAW", .severity = Severity::info, .scope = RuleScope::batch,
            .condition =
                "A snappy payload is one raw block without xerial (snappy-java) framing. Counted by client and topic.",
            .why =
                "librdkafka, franz-go, kafkajs and others write raw snappy. The Java client accepts it, but some "
                "readers accept only framed snappy.",
            .fix = "No action is needed if all consumers accept both forms.",
            .example = "10.0.0.2:50000 (\"billing\") writes raw snappy to orders.",
            .sources = "kafka-protocol-rs#79; kafka-go#306", .healthy = true);

}  // namespace kparse::lint::kp_snappy_raw
