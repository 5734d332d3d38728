// SPDX-License-Identifier: MIT
// Keeps the facts of the first failures of each episode, and explains an incident with them.
#pragma once

#include "analysis/incidents/candidate.h"
#include "model/core/explanation.h"

namespace kparse::analysis::incidents {

/// Subject: that of the signal which counts the failures.
struct FailureSample {
  Names encoded;  ///< They begin with their time, so the set keeps the same ones however the capture is split.
  void map(auto as) { as.names(encoded); }
};
/// Its subjects have no topic and no group.
inline constexpr SignalType<FailureSample> producer_error_facts{"producer-error-facts", 35 * second};

/// The failures that were kept during these episodes, and for their subjects.
[[nodiscard]] inline std::vector<model::Failure> sample_of(Facts& facts, const SignalType<FailureSample>& signal,
                                                           const AnyRows& rows) {
  constexpr std::size_t enough = 4'096;
  const auto& all = facts.rows(signal);
  std::multimap<Subject, Period> periods;
  for (const AnyRow* row : rows) {
    Subject subject = *row->subject;
    if (signal.name == producer_error_facts.name) {
      subject.topic = {};
      subject.name.clear();
    }
    periods.emplace(std::move(subject), row->period());
  }
  std::vector<model::Failure> sample;
  for (const auto* row : all) {
    const auto [first, last] = periods.equal_range(*row->subject);
    if (first == last || sample.size() >= enough) continue;
    for (const std::string& text : row->encoded.items()) {
      const auto failure = model::Failure::decode(text);
      const auto includes = [ms = failure[model::Fact::time_ms]](const auto& entry) {
        return entry.second.from / millisecond <= ms && ms <= entry.second.to / millisecond;
      };
      if (std::any_of(first, last, includes)) sample.push_back(failure);
    }
  }
  return sample;
}

inline void add_explanation(Candidate& incident, const model::Explanation& explanation) {
  if (!explanation.facts.empty()) incident.summary += incident.shared_facts = ' ' + explanation.facts;
  // A pattern without a cause only states the facts, unless an error code gives the reason.
  if (!explanation.cause.empty() && incident.reason == Proof::none) incident.reason = Proof::exclusion;
  if (!explanation.next.empty() && incident.reason != Proof::none) incident.next = explanation.next;
}

}  // namespace kparse::analysis::incidents
