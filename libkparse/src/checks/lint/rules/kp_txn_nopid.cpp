// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"

namespace kparse::lint::kp_txn_nopid {
namespace {

class TxnNopid final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void end_batch(const RecordsSeen& r, const BatchFacts& f, const Error&) override {
    const Batch& b = f.batch;
    if (!b.transactional || b.magic != 2 || !produced(r) || !sound(b)) return;
    const bool no_producer = b.producer_id < 0, no_id = version() >= 3 && !frames().transactional;
    if (!no_producer && !no_id) return;
    found(r, [&](Text& t, const Partition& at) {
      t << "Transactional batch for " << at << " without "
        << (no_producer && no_id ? "a producer id or a transactional id"
            : no_producer        ? "a producer id"
                                 : "a transactional id in the request")
        << ".";
    });
  }
};

}  // namespace

KPARSE_RULE(TxnNopid, Needs::message, .id = "KP-TXN-NOPID", .severity = Severity::error, .scope = RuleScope::batch,
            .condition =
                "A produced batch has the transactional bit set but no producer id, or its request (v3 or later) has "
                "no transactional id.",
            .why = "Without a transactional id, the broker returns TRANSACTIONAL_ID_AUTHORIZATION_FAILED (53). Kafka "
                   "4.4 accepts a batch that lacks only the producer id, although no transaction can own it.",
            .fix = "Send InitProducerId first, and include the transactional id in the Produce request.",
            .example = "Transactional batch for orders-0 without a producer id.", .sources = "ProduceRequest; KIP-98");

}  // namespace kparse::lint::kp_txn_nopid
