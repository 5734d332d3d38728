// SPDX-License-Identifier: MIT
// Which rules are called for an event.
#pragma once

#include <array>
#include <vector>

#include "checks/lint/engine/rule.h"

namespace kparse::lint {

class Roster {
 public:
  /// In calling order. `hooks`: those that it overrides. Without `short_cuts` it skips nothing.
  void add(Rule&, Hooks hooks, bool short_cuts);
  /// No rule is called any more.
  void clear() noexcept { *this = Roster(); }

  [[nodiscard]] const std::vector<Rule*>& of(Hook h, Routine r = Routine::no) const noexcept { return at(h, r).rules; }
  /// With those `attending`, though they skip it. Until the next call for the hook.
  [[nodiscard]] const std::vector<Rule*>& of(Hook h, Routine r, RuleBits attending) {
    List& l = lists_[static_cast<std::size_t>(h)][static_cast<std::size_t>(r)];
    attending &= l.skipping;
    if (attending == 0) return l.rules;
    if (attending != l.attending) widen(l, h, attending);
    return l.wider;
  }
  /// Has any rule one of them?
  [[nodiscard]] bool any(Hooks hooks) const noexcept { return (hooks_ & hooks) != 0; }

 private:
  struct alignas(64) List {
    std::vector<Rule*> rules;
    RuleBits skipping = 0;
    RuleBits attending = 0;    ///< last time: mostly the same come again
    std::vector<Rule*> wider;  ///< `rules` and those
  };
  [[nodiscard]] const List& at(Hook h, Routine r) const noexcept {
    return lists_[static_cast<std::size_t>(h)][static_cast<std::size_t>(r)];
  }
  void widen(List&, Hook, RuleBits attending);

  std::array<std::array<List, static_cast<std::size_t>(Routine::count_)>, static_cast<std::size_t>(Hook::count_)>
      lists_;
  Hooks hooks_ = no_hooks;
};

}  // namespace kparse::lint
