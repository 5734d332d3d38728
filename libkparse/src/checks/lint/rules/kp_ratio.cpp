// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"

namespace kparse::lint::kp_ratio {
namespace {

constexpr RuleOption options[] = {
    {"ratio-share", 95, "%", "compressed size, as a share of the original, at which compression is not worthwhile"},
    {"ratio-min-batches", 20, "batches", "compressed batches needed for a finding"},
};

class Ratio final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  void end_packed_batch(const RecordsSeen& r, const BatchFacts& f, const Error& e) override {
    if (!produced(r) || e || !sound(f.batch)) return;
    Sum* const s = pairs_.of_pair(r);
    if (!s) return;
    s->batches.add(frame().first);
    s->codec = f.batch.codec;
    s->packed += static_cast<double>(f.batch.payload.size());
    s->plain += static_cast<double>(f.batch.uncompressed);
  }
  void on_finish(const Stamp&) override {
    pairs_.each([&](const Usage& n, const Sum& s) {
      if (s.batches.count == 0 || static_cast<double>(s.batches.count) < option(1)) return;
      if (s.packed * 100 < option(0) * s.plain) return;
      found_of_pair(
          n, s.batches.first,
          [&](Text& t, const Who& client, const Quoted& topic) {
            t << name_of(s.codec);
            if (s.packed < s.plain) {
              t << " compression saves only " << Percent{s.plain - s.packed, s.plain};
            } else {
              t << " compression saves nothing";
            }
            t << " in " << topic << " (" << client << ").";
          },
          s.batches.count);
    });
  }

 private:
  struct Sum {
    Tally batches;
    double packed = 0, plain = 0;
    Codec codec = Codec::none;
    void merge(const Sum& other) {
      batches.merge(other.batches);
      packed += other.packed;
      plain += other.plain;
    }
  };
  Tallies<Sum> pairs_{*this};
};

}  // namespace

KPARSE_RULE(Ratio, WithContent{Needs::traffic},
            .id = "KP-RATIO", .severity = Severity::notice, .scope = RuleScope::client,
            .condition =
                "A client sends at least ratio-min-batches compressed batches to a topic, and they take ratio-share "
                "or more of their uncompressed size.",
            .why =
                "Compression wastes CPU time here: the data is already compressed or encrypted, or the batches are "
                "too small.",
            .fix = "Turn compression off for that topic, or send larger batches.",
            .example = "gzip compression saves nothing in orders (10.0.0.2:50000 (\"billing\")).",
            .sources = "CompressionType",
            .healthy = true, .options = options);

}  // namespace kparse::lint::kp_ratio
