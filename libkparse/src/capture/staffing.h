// SPDX-License-Identifier: MIT
// How many threads are of use to turns.h.
#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>

namespace kparse::capture {

class Staffing {
 public:
  struct Turn {
    unsigned threads;       ///< that take part
    std::uint64_t read;     ///< bytes
    std::uint64_t outside;  ///< bytes that make work outside the turn
    bool waited;            ///< the turn before wasn't over when this one's thread came
  };

  /// `preemptions`: how often threads of this process had to give up their processor so far.
  explicit Staffing(long (*preemptions)()) : preemptions_(preemptions) {}

  /// At least 1, at most one more than there are.
  unsigned after(const Turn& t) {
    // With work outside for less than a quarter, the state of the connections would move between caches for nothing.
    credit_ = std::min(credit_, most_credit) + 4 * t.outside;
    credit_ -= std::min(credit_, t.read);
    if (credit_ == 0) return 1;

    // Where threads share a processor, all wait for the one that hasn't got it.
    if (++turns_ % look_every == 0) {
      const long before = std::exchange(preempted_, preemptions_());
      if (t.threads > 1 && turns_ > look_every && preempted_ - before > look_every / 2) {
        no_more_until_ = turns_ + 8 * look_every;
        return t.threads - 1;
      }
    }

    // More, until three turns in four are waited for.
    slack_ = t.waited ? std::max(slack_, 1u) - 1 : slack_ + 3;
    if (slack_ < 3 * t.threads) return t.threads;
    slack_ = 0;
    return turns_ < no_more_until_ ? t.threads : t.threads + 1;
  }

 private:
  static constexpr std::uint64_t most_credit = 256u << 20;  ///< a large frame makes no work before its end
  static constexpr int look_every = 32;                     ///< turns

  long (*const preemptions_)();
  long preempted_ = 0;
  std::uint64_t credit_ = 0, turns_ = 0, no_more_until_ = 0;
  unsigned slack_ = 0;
};

}  // namespace kparse::capture
