// SPDX-License-Identifier: MIT
// What the earlier searches of a run have found, so that a repeated mistake is not searched anew, and repeated damage
// does not use up the steps of the run.
//
// Searches are filed by their symptom, which is where and how decoding fails. Each connection has its own files, so
// its results do not depend on which other connections are read with it, as in shards. Only once a symptom has cost
// many steps in all do the connections share what is known about it.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "checks/diagnose/search.h"

namespace kparse::diagnose {

class Memory {
 public:
  struct Key {
    std::uint64_t symptom = 0, sender = 0;
  };

  /// The candidates of the most recently used explanation that holds for the subject too. Unless `learns`, nothing
  /// changes. `is_scarce`: few of the run's steps are left.
  [[nodiscard]] std::vector<Candidate> recall(const Key& key, Subject& subject, bool learns, bool is_scarce);
  /// Whether a wrong codec or container has explained this symptom.
  [[nodiscard]] bool knows_container(const Key& key) const;
  /// False while the searches that explained nothing have cost more than the symptom's occurrences have earned. This
  /// occurrence earns `earned` steps.
  [[nodiscard]] bool allows_search(const Key& key, std::uint64_t earned, bool is_scarce);

  void add_explanation(const Key& key, const Explanation& explanation, std::uint64_t steps);
  void add_container(const Key& key);
  void add_failure(const Key& key, std::uint64_t steps);

 private:
  struct History {
    std::vector<Explanation> explanations;  ///< The most recently used first.
    bool has_container = false;
    bool has_one_cause = true;       ///< The best fits have all had the same form.
    std::uint64_t useful_steps = 0;  ///< Of the searches that found an explanation.
    std::uint64_t wasted_steps = 0;  ///< Of the others, less what has been earned since.
  };
  /// Without a sender, it is the history of all.
  using Index = std::pair<std::uint64_t, std::optional<std::uint64_t>>;

  [[nodiscard]] History* find(const Index& index);
  /// The sender's history and that of all.
  [[nodiscard]] std::array<History*, 2> histories_of(const Key& key);

  std::map<Index, History> histories_;
};

}  // namespace kparse::diagnose
