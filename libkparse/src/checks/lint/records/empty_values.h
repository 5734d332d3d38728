// SPDX-License-Identifier: MIT
// Values of length 0 where a null may have been meant: one rule for topics that are compacted, one for the others.
#pragma once

#include "checks/lint/records/batch_rule.h"

namespace kparse::lint {

class EmptyValues : public BatchRule {
 public:
  using BatchRule::BatchRule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void end_batch(const RecordsSeen& r, const BatchFacts& f, const Error&) override {
    if (f.empty_values == 0 || !produced(r) || !sound(f.batch) || f.batch.control) return;
    if (Tally* const t = pairs_.of_pair(r)) t->add(frame().first, static_cast<std::uint64_t>(f.empty_values));
  }

 protected:
  /// f(topic, who, tally) for those of the one kind.
  template <class F>
  void each(bool compacted, F f) {
    pairs_.each([&](const Usage& n, Tally& t) {
      if (t.count == 0) return;
      if (desk_.compacted(topic_of(n)) == compacted) f(n, t);
    });
  }

 private:
  Tallies<Tally> pairs_{*this};
};

}  // namespace kparse::lint
