// SPDX-License-Identifier: MIT
#include "checks/lint/engine/roster.h"

#include <bit>

namespace kparse::lint {

void Roster::add(Rule& rule, Hooks hooks, bool short_cuts) {
  hooks &= ~rule.left_to_head();
  hooks_ |= hooks;
  for (std::size_t r = 0; r < lists_[0].size(); ++r) {
    const auto routine = static_cast<Routine>(r);
    const Hooks skipped = short_cuts && routine != Routine::no ? rule.skips(routine) : no_hooks;
    for (Hooks left = hooks & (all_hooks >> (64 - lists_.size())); left != no_hooks; left &= left - 1) {
      const auto h = static_cast<std::size_t>(std::countr_zero(left));
      if (skipped & these(h)) {
        lists_[h][r].skipping |= rule.bit();
      } else {
        lists_[h][r].rules.push_back(&rule);
      }
    }
  }
}

void Roster::widen(List& l, Hook h, RuleBits attending) {
  l.wider.reserve(of(h).size());
  l.wider.clear();
  l.attending = attending;
  auto next = l.rules.begin();
  for (Rule* const rule : of(h)) {
    const bool anyway = next != l.rules.end() && *next == rule;
    if (anyway) ++next;
    if (anyway || (rule->bit() & attending)) l.wider.push_back(rule);
  }
}

}  // namespace kparse::lint
