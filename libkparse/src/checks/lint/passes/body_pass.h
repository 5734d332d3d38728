// SPDX-License-Identifier: MIT
// One walk over all fields of a body, for the rules about how it is written.
#pragma once

#include <span>
#include <vector>

#include "kparse/decode.h"
#include "checks/lint/engine/rule.h"

namespace kparse::lint {

/// Who wants to hear of it; in calling order.
struct BodyRules {
  std::vector<Rule*> note, unknown_tag, overlong;
  [[nodiscard]] bool any() const noexcept { return !(note.empty() && unknown_tag.empty() && overlong.empty()); }
};

class BodyPass {
 public:
  explicit BodyPass(const BodyRules&);
  /// Returns whether the walk had a note.
  bool body(const Message&, int version, Bytes);
  /// Whether the walk would find nothing in the routine body that has these partitions.
  [[nodiscard]] static bool is_clean(std::span<const PartitionData>) noexcept;

 private:
  const BodyRules& rules_;
  ProgramSet programs_;
};

}  // namespace kparse::lint
