// SPDX-License-Identifier: MIT
// Which rule reports which of Kafka's guarantees.
#pragma once

#include <string_view>
#include <vector>

#include "checks/guarantees/guarantee.h"
#include "kparse/lint.h"

namespace kparse::lint {

[[nodiscard]] std::string_view rule_of(const model::Guarantee& row) noexcept;

struct GuaranteeTable {
  std::string_view subject;  ///< It continues "Guarantees about".
  std::vector<const model::Guarantee*> rows;
};
/// Empty for most rules.
[[nodiscard]] std::vector<GuaranteeTable> guarantees_of(const RuleInfo& rule);

/// If the finding is a contradiction, the message that its first occurrence contradicts. That is its second place,
/// and is no occurrence. Otherwise null.
[[nodiscard]] const Stamp* evidence_of(const Finding& finding) noexcept;

}  // namespace kparse::lint
