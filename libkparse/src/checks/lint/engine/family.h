// SPDX-License-Identifier: MIT
// Rules with a common base class that would each keep the same books.
#pragma once

#include <vector>

#include "checks/lint/engine/rule.h"

namespace kparse::lint {

/// A member of `Base`. Of the rules that are chosen the first is the head: it gets the `common` hooks, and tells all.
template <class Base>
class Family {
 public:
  Family(Base& me, Desk& desk, Hooks common) : all_(desk.shared<std::vector<Base*>>()) {
    if (!all_.empty()) me.leave_to_head(common);
    all_.push_back(&me);
  }
  [[nodiscard]] Base& head() const noexcept { return *all_.front(); }
  /// In calling order.
  [[nodiscard]] auto begin() const noexcept { return all_.begin(); }
  [[nodiscard]] auto end() const noexcept { return all_.end(); }

 private:
  std::vector<Base*>& all_;
};

}  // namespace kparse::lint
