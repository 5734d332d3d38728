// SPDX-License-Identifier: MIT
// Answers that come before those of older requests, and what becomes of the requests that were passed over.
#pragma once

#include <algorithm>
#include <vector>

#include "checks/lint/engine/rule.h"
#include "checks/lint/text/telling.h"

namespace kparse::lint {

/// An older request that a response passed over.
struct PassedOver {
  model::SentRequest asked;
  std::int32_t got = 0;     ///< correlation id of the response that passed it over first
  Stamp at;                 ///< its packet
};

/// Calls late() when a request that was passed over is answered after all, never() when it isn't though the connection
/// goes on. Not on connections of which bytes are missing, where the order of what was seen proves nothing.
class OutOfTurnRule : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  virtual void late(const Conn&, const PassedOver&, const Response&) {}
  virtual void never(const Conn&, const PassedOver&) {}

  void begin_response(const Conn& c, const Response& r) override {
    if (!r.matched || !r.expected) return;
    State* st = state_.find(c);
    if (st) {
      const auto at = std::ranges::find(st->passed, r.serial, serial_of);
      if (at != st->passed.end()) {
        if (!c.lost[0] && !c.lost[1] && !st->resynced) late(c, *at, r);
        st->passed.erase(at);
      }
    }
    for (const Asked* older : c.outstanding.all()) {   // oldest first; this one's request is out already
      const Asked& a = *older;
      if (a.serial >= r.serial) break;
      if (!st) st = &state_[c];
      // No gap shows that responses before the first captured one are missing.
      if (c.responses <= 1 && !c.any_syn) st->resynced = true;
      if (std::ranges::find(st->passed, a.serial, serial_of) != st->passed.end())
        continue;
      if (!room_.beside(st->passed.size(), !c.lost[0] && !c.lost[1] && !st->resynced)) break;
      st->passed.push_back({a, r.correlation_id, r.frame.first});
    }
    if (st && !st->passed.empty()) attend(c, Next::response);
  }
  void on_resync(const Conn& c, Side, std::uint64_t) override { state_[c].resynced = true; }

  // Given up after many later answers, or at the end.
  void on_unanswered(const Conn& c, const Asked& a) override {
    State* const st = state_.find(c);
    if (!st) return;
    const auto at = std::ranges::find(st->passed, a.serial, serial_of);
    if (at == st->passed.end()) return;
    if (!c.lost[0] && !c.lost[1] && !st->resynced) never(c, *at);
    st->passed.erase(at);
  }

 private:
  static std::uint64_t serial_of(const PassedOver& p) noexcept { return p.asked.serial; }
  struct State {
    bool resynced = false;
    std::vector<PassedOver> passed;
  };
  Room room_{*this, "a connection's skipped requests", 256};
  PerConnection<State> state_{model()};
};

}  // namespace kparse::lint
