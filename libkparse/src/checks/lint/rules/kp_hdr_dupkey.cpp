// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"
#include "checks/lint/headers/header_tallies.h"

namespace kparse::lint::kp_hdr_dupkey {
namespace {

class HdrDupkey final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  void on_repeated_header(const RecordsSeen& r, const Batch&, const HeaderSeen& h, std::int32_t times) override {
    HeaderTallies::Name* const n = names_.get(r, h.header.name);
    if (!n) return;
    if (times == 2) n->tally.add(frame().first);
    if (times > n->most) n->most = times;
  }
  void on_finish(const Stamp&) override {
    names_.each([&](const Usage& topic, const HeaderTallies::Name& n) {
      found_in_topic(
          topic,
          [&](Text& t, const Quoted& name) {
            t << "Header \"" << Quoted{n.text} << "\" occurs up to " << n.most << " times per record in " << name
              << ".";
          },
          n.tally.count, n.text);
    });
  }

 private:
  HeaderTallies names_{*this};
};

}  // namespace

KPARSE_RULE(HdrDupkey, Needs::message, .id = "KP-HDR-DUPKEY", .severity = Severity::info, .scope = RuleScope::record,
            .condition = "A record has several headers with the same name. Counted by topic and name.",
            .why = "KIP-82 allows this, but readers that store headers in a map keep only one of them.",
            .fix = "Read headers as a list, or use the last one.",
            .example = "Header \"retry\" occurs up to 3 times per record in orders.",
            .sources = "KIP-82; spring-kafka#1996", .healthy = true);

}  // namespace kparse::lint::kp_hdr_dupkey
