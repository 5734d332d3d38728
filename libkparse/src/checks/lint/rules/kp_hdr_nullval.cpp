// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"
#include "checks/lint/headers/header_tallies.h"

namespace kparse::lint::kp_hdr_nullval {
namespace {

class HdrNullval final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  void on_null_header(const RecordsSeen& r, const Batch&, const HeaderSeen& h) override {
    HeaderTallies::Name* const n = names_.get(r, h.header.name);
    if (!n) return;
    n->tally.add(frame().first);
    if (produced(r)) ++n->produced;
  }
  void on_finish(const Stamp&) override {
    names_.each([&](const Usage& usage, const HeaderTallies::Name& n) {
      const std::uint64_t count = n.produced > 0 ? n.produced : n.tally.count;
      found_in_topic(
          usage,
          [&](Text& t, const Quoted& name) {
            t << "Header \"" << Quoted{n.text} << "\" in " << name << " has null values (" << count
              << (n.produced > 0 ? " produced)." : " fetched, counting replication and repeated fetches).");
          },
          count, n.text);
    });
  }

 private:
  HeaderTallies names_{*this};
};

}  // namespace

KPARSE_RULE(HdrNullval, Needs::message, .id = "KP-HDR-NULLVAL", .severity = Severity::info, .scope = RuleScope::record,
            .condition = "A record header has a null value. Counted by topic and name: in produced records, or in "
                         "fetched records if none was seen produced.",
            .why = "This is allowed, but some clients throw an exception or turn it into an empty value.",
            .fix = "Avoid null header values unless you know that all consumers handle them.",
            .example = "Header \"h\" in orders has null values (1 produced).",
            .sources = "kafka-backup#155; kafkajs#1786; kafka-python#2004", .healthy = true);

}  // namespace kparse::lint::kp_hdr_nullval
