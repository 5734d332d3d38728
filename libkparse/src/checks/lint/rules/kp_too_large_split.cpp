// SPDX-License-Identifier: MIT
#include "checks/lint/records/refused_batch.h"
#include "checks/lint/text/telling.h"

namespace kparse::lint::kp_too_large_split {
namespace {

class TooLargeSplit final : public TooLargeRule {
 public:
  using TooLargeRule::TooLargeRule;

 private:
  void splits(const RefusedBatches& b) override {
    hit({.topic = b.topic, .partition = b.partition->number, .api = "Produce", .witness = &b.first}, [&](Text& t) {
      t << who(b.first) << " splits a batch of " << b.bytes << " bytes for " << Quoted{b.topic, 249}
        << " that was too large." << b.quote;
    });
  }
};

}  // namespace

KPARSE_RULE(TooLargeSplit, Needs::traffic, .id = "KP-TOO-LARGE-SPLIT", .severity = Severity::notice,
            .scope = RuleScope::batch,
            .condition =
                "A Produce response has MESSAGE_TOO_LARGE (10) or RECORD_LIST_TOO_LARGE (18) for a partition, and the "
                "client sends as many records again in smaller batches, among them the batch's first and last.",
            .why = "The client recovers on its own, but each split costs a rejected request.",
            .fix = "Lower batch.size below max.message.bytes.",
            .example = "10.0.0.1:50000 (\"t1\") splits a batch of 83 bytes for orders that was too large.",
            .sources = "KAFKA-8350; kafka#20358", .healthy = true);

}  // namespace kparse::lint::kp_too_large_split
