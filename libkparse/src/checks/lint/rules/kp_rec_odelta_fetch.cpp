// SPDX-License-Identifier: MIT
#include "kparse/record_walk.h"
#include "checks/lint/records/batch_rule.h"

namespace kparse::lint::kp_rec_odelta_fetch {
namespace {

class RecOdeltaFetch final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void end_batch(const RecordsSeen& r, const BatchFacts& f, const Error&) override {
    if (f.unordered_at < 0 || f.batch.magic != 2 || !fetched(r) || !sound(f.batch)) return;
    found(r, [&](Text& t, const Partition& at) {
      const std::uint8_t* p = f.batch.opened.data();
      Record record;
      std::int64_t time = 0;
      std::int32_t delta = 0, previous = 0;
      for (std::int32_t i = 0; p && i <= f.unordered_at; ++i) {
        previous = delta;
        p = detail::read_record(p, f.batch.opened.data() + f.batch.opened.size(), record, time, delta);
      }
      t << "Record " << f.unordered_at << " of the batch at " << at << " offset " << f.batch.base_offset
        << " has offsetDelta " << delta << " after " << previous << ".";
    });
  }
};

}  // namespace

KPARSE_RULE(RecOdeltaFetch, Needs::message, .id = "KP-REC-ODELTA-FETCH", .severity = Severity::notice,
            .scope = RuleScope::record,
            .condition = "In a fetched batch with magic 2, offsetDelta does not increase from one record to the next.",
            .why = "Two records share an offset or are out of order, which breaks commits and seeks.",
            .fix = "Find out what wrote this part of the log, such as a mirroring tool, a restore or a non-standard "
                   "broker.",
            .example = "Record 1 of the batch at orders-0 offset 100 has offsetDelta 0 after 0.",
            .sources = "sarama#1015");

}  // namespace kparse::lint::kp_rec_odelta_fetch
