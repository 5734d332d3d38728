// SPDX-License-Identifier: MIT
// A rule that reports the model's violations of guarantees. rule_of() says which ones.
#pragma once

#include "checks/lint/engine/trust.h"
#include "checks/lint/responses/guarantee_tables.h"

namespace kparse::lint {

/// Whether the current server is Redpanda, and departs from the guarantee on purpose.
[[nodiscard]] bool departs_by_design(const Desk& desk, const model::Guarantee& broken);
void report_violation(Desk& desk, const RuleInfo& rule, const model::Violation& violation);

template <class Base = Rule>
class GuaranteeRule : public Base {
 public:
  GuaranteeRule(Desk& desk, const RuleInfo& info, const double* options) : Base(desk, info, options) {
    if (desk.trust().follow_history()) desk.model().listen<&GuaranteeRule::on_violation>(this);
  }

  void end_bad_batch(const RecordsSeen& /*field*/, const BatchFacts& /*facts*/, const Error& error) override {
    const bool only_unopened = error.code == Code::tooLarge || error.code == Code::tooDense;
    if (!only_unopened) this->desk_.trust().distrust();
  }

 private:
  void on_violation(const model::Violation& violation) {
    if (rule_of(*violation.guarantee) == this->info_.id) report_violation(this->desk_, this->info_, violation);
  }
};

}  // namespace kparse::lint
