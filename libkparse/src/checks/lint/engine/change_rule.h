// SPDX-License-Identifier: MIT
// A rule that is called for one kind of the model's records.
#pragma once

#include "checks/lint/engine/rule.h"

namespace kparse::lint {

template <class Change>
class ChangeRule : public Rule {
 public:
  ChangeRule(Desk& desk, const RuleInfo& info, const double* options) : Rule(desk, info, options) {
    desk.model().listen<&ChangeRule::on_change>(this);
  }
  virtual void on_change(const Change& change) = 0;
};

}  // namespace kparse::lint
