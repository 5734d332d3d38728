// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"

namespace kparse::lint::kp_ts_logappend {
namespace {

class TsLogappend final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void end_batch(const RecordsSeen& r, const BatchFacts& f, const Error&) override {
    if (f.batch.timestamp_type != TimestampType::LogAppendTime || !f.batch.readable || f.batch.draft || produced(r))
      return;
    if (Tally* const t = topics_.of_topic(r)) t->add(frame().first);
  }
  void on_finish(const Stamp&) override {
    topics_.each([&](const Usage& n, const Tally& tally) {
      if (tally.count == 0) return;
      found_in_topic(
          n, [&](Text& t, const Quoted& topic) { t << topic
              << " uses LogAppendTime: the broker sets the timestamps."; },
          tally.count);
    });
  }

 private:
  Tallies<Tally> topics_{*this};
};

}  // namespace

KPARSE_RULE(TsLogappend, Needs::message, .id = "KP-TS-LOGAPPEND", .severity = Severity::info,
            .scope = RuleScope::topic,
            .condition =
                "Fetched batches or messages have attribute bit 3 set. A record's timestamp is then the batch's "
                "maxTimestamp, or the wrapper message's timestamp.",
            .why = "The producers' timestamps are still in the record deltas, but they are ignored.", .fix = "Nothing.",
            .example = "orders uses LogAppendTime: the broker sets the timestamps.",
            .sources = "ruby-kafka#706; kafka_protocol#60", .healthy = true);

}  // namespace kparse::lint::kp_ts_logappend
