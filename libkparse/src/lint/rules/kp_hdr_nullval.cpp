// SPDX-License-Identifier: MIT
#include <map>
#include <string>
#include <utility>

#include "lint/batch_rule.h"
#include "lint/header_tallies.h"

namespace kparse::lint::kp_hdr_nullval {
namespace {

class HdrNullval final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  void on_null_header(const RecordsSeen& r, const Batch&, const HeaderSeen& h) override {
    HeaderTallies::Name* const n = names_.get(spot(r).topic, h.header.name);
    if (!n) return;
    n->tally.add(frame().first);
    if (produced(r)) ++n->produced;
  }
  void on_finish(const Stamp&) override {
    struct Sum {
      std::uint32_t topic = 0;
      std::uint64_t produced = 0, fetched = 0;
    };
    // By topic name and header name: a topic has two numbers if its id was seen before its name.
    std::map<std::pair<std::string, std::string>, Sum> sums;
    names_.each([&](std::uint32_t number, const HeaderTallies::Name& n) {
      Sum& sum = sums.try_emplace({topic(topic_at(number).ref()), n.text}, Sum{.topic = number}).first->second;
      sum.produced += n.produced;
      sum.fetched += n.tally.count - n.produced;
    });
    for (const auto& entry : sums) {
      const std::string& header = entry.first.second;
      const Sum& sum = entry.second;
      const std::uint64_t count = sum.produced > 0 ? sum.produced : sum.fetched;
      found_in_topic(
          sum.topic,
          [&](Text& t, const Quoted& name) {
            t << "Header \"" << Quoted{header} << "\" in " << name << " has null values (" << count
              << (sum.produced > 0 ? " produced)." : " fetched, counting replication and repeated fetches).");
          },
          count, header);
    }
  }

 private:
  HeaderTallies names_{*this};
};

}  // namespace

KPARSE_RULE(HdrNullval, .id = "KP-HDR-NULLVAL", .severity = Severity::info, .scope = RuleScope::record,
            .condition = "A record header has a null value. Counted by topic and name: in produced records, or in "
                         "fetched records if none was seen produced.",
            .why = "This is allowed, but some clients throw an exception or turn it into an empty value.",
            .fix = "Avoid null header values unless you know that all consumers handle them.",
            .example = "Header \"h\" in orders has null values (1 produced).",
            .sources = "kafka-backup#155; kafkajs#1786; kafka-python#2004", .healthy = true);

}  // namespace kparse::lint::kp_hdr_nullval
