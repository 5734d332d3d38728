// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"

namespace kparse::lint::kp_ctrl_client {
namespace {

class CtrlClient final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void end_batch(const RecordsSeen& r, const BatchFacts& f, const Error&) override {
    if (!f.batch.control || f.batch.magic != 2 || !produced(r) || !sound(f.batch)) return;
    found(r,
          [&](Text& t, const Partition& at) { t << who(conn()) << " sends a control batch to " << at << "."; });
  }
};

}  // namespace

KPARSE_RULE(CtrlClient, Needs::message, .id = "KP-CTRL-CLIENT", .severity = Severity::error, .scope = RuleScope::batch,
            .condition = "A produced batch has the control bit set.",
            .why = "Only brokers write control batches, and applications never see their records.",
            .fix = "Clear bit 5 of the batch attributes: it is reserved for the broker.",
            .example = "10.0.0.2:50000 (\"billing\") sends a control batch to orders-0. The broker responded with "
                       "INVALID_RECORD (87).",
            .sources = "DefaultRecordBatch; LogValidator");

}  // namespace kparse::lint::kp_ctrl_client
