// SPDX-License-Identifier: MIT
#include "checks/lint/engine/change_rule.h"
#include "checks/lint/text/subject.h"
#include "checks/lint/text/telling.h"
#include "model/consumers/readers.h"

namespace kparse::lint::kp_fetch_before {
namespace {

class FetchBefore final : public ChangeRule<model::EarlierBatchFetched> {
 public:
  using ChangeRule::ChangeRule;

  void on_change(const model::EarlierBatchFetched& batch) override {
    const PartitionFetched& p = batch.result;
    const std::string name = topic(p.topic);
    hit({.topic = name, .partition = p.partition}, [&](Text& t) {
      t << Partition{name, p.partition} << ": the response to a fetch at offset " << p.asked_offset
        << " starts with a batch that ends at offset " << batch.last_offset << ".";
    });
  }
};

}  // namespace

KPARSE_RULE(FetchBefore, Needs::exchange, .id = "KP-FETCH-BEFORE", .severity = Severity::notice,
            .scope = RuleScope::frame,
            .condition =
                "A Fetch response has a complete batch whose last offset is below the requested offset. A batch that "
                "contains the requested offset is normal.",
            .why = "Old clients deliver these records again as duplicates.",
            .fix = "In the consumer, drop records below the requested offset.",
            .example = "orders-0: the response to a fetch at offset 5 starts with a batch that ends at offset 4.",
            .sources = "KAFKA-5360; kafka#3191");

}  // namespace kparse::lint::kp_fetch_before
