// SPDX-License-Identifier: MIT
#include "lint/fetched_batches.h"
#include "lint/subject.h"

namespace kparse::lint::kp_fetch_before {
namespace {

class FetchBefore final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine r) const noexcept override { return all_if(r == Routine::produce); }

  void begin_response(const Conn&, const Response&) override { batches_.clear(); }
  void on_batch(const BatchSeen& b) override { batches_.add(b); }

  void on_partition_fetched(const PartitionFetched& p) override {
    const FetchedBatches::Range* const range = batches_.of(p);
    if (!range || p.asked_offset < 0 || range->first_ends >= p.asked_offset) return;
    const std::string name = topic(p.topic);
    hit({.topic = name, .partition = p.partition}, [&](Text& t) {
      t << Partition{name, p.partition} << ": the response to a fetch at offset " << p.asked_offset
        << " starts with a batch that ends at offset " << range->first_ends << ".";
    });
  }

 private:
  FetchedBatches batches_;
};

}  // namespace

KPARSE_RULE(FetchBefore, .id = "KP-FETCH-BEFORE", .severity = Severity::notice,
            .scope = RuleScope::frame,
            .condition =
                "A Fetch response has a complete batch whose last offset is below the requested offset. A batch that "
                "contains the requested offset is normal.",
            .why = "Old clients deliver these records again as duplicates.",
            .fix = "In the consumer, drop records below the requested offset.",
            .example = "orders-0: the response to a fetch at offset 5 starts with a batch that ends at offset 4.",
            .sources = "KAFKA-5360; kafka#3191");

}  // namespace kparse::lint::kp_fetch_before
