// SPDX-License-Identifier: MIT
#include "checks/diagnose/memory.h"

#include <algorithm>

namespace kparse::diagnose {
namespace {

/// A full memory is cleared, which only costs new searches.
constexpr std::size_t max_histories = 4096, max_explanations = 8;
/// A search in a small batch takes up to 250,000 steps, and one in a small message about 10,000.
constexpr std::uint64_t shared_after_steps = 1'000'000, lenient_after_steps = 2'000'000;
constexpr std::uint64_t max_waste_of_sender = 400'000, max_waste_of_all = 8'000'000;

}  // namespace

Memory::History* Memory::find(const Index& index) {
  const auto found = histories_.find(index);
  return found == histories_.end() ? nullptr : &found->second;
}

std::array<Memory::History*, 2> Memory::histories_of(const Key& key) {
  if (histories_.size() >= max_histories) histories_.clear();
  return {&histories_[{key.symptom, key.sender}], &histories_[{key.symptom, std::nullopt}]};
}

std::vector<Candidate> Memory::recall(const Key& key, Subject& subject, bool learns, bool is_scarce) {
  History* const of_all = find({key.symptom, std::nullopt});
  if (of_all == nullptr) return {};
  const bool is_shared = of_all->useful_steps >= shared_after_steps || !learns;
  // These steps are not taken from the run: they are a few readings, however often the mistake is repeated.
  std::uint64_t steps = Diagnoser::steps_of_message;
  for (History* const history : {find({key.symptom, key.sender}), is_shared ? of_all : nullptr}) {
    if (history == nullptr) continue;
    // The contents may never repeat. But if a symptom has had several causes, each search is worth its steps.
    const bool is_routine = history->useful_steps >= lenient_after_steps && history->has_one_cause;
    const bool is_strict = !is_routine && !is_scarce;
    std::vector<Explanation>& all = history->explanations;
    for (auto explanation = all.begin(); explanation != all.end() && steps > 0; ++explanation) {
      std::vector<Candidate> candidates = diagnose::recall(subject, *explanation, is_strict, steps);
      if (candidates.empty()) continue;
      if (learns) std::rotate(all.begin(), explanation, explanation + 1);
      return candidates;
    }
  }
  return {};
}

bool Memory::knows_container(const Key& key) const {
  const auto found = histories_.find({key.symptom, std::nullopt});
  return found != histories_.end() && found->second.has_container;
}

bool Memory::allows_search(const Key& key, std::uint64_t earned, bool is_scarce) {
  const auto is_within = [&](const Index& index, std::uint64_t most) {
    History* const history = find(index);
    if (history == nullptr) return true;
    history->wasted_steps -= std::min(history->wasted_steps, earned);
    return history->wasted_steps <= most;
  };
  const bool is_new = find({key.symptom, key.sender}) == nullptr;
  const bool for_sender = is_within({key.symptom, key.sender}, max_waste_of_sender);
  const bool for_all = is_within({key.symptom, std::nullopt}, is_scarce ? max_waste_of_sender : max_waste_of_all);
  return for_sender && (for_all || (is_new && !is_scarce));
}

void Memory::add_explanation(const Key& key, const Explanation& explanation, std::uint64_t steps) {
  for (History* const history : histories_of(key)) {
    std::vector<Explanation>& all = history->explanations;
    history->useful_steps += steps;
    if (!all.empty() && all.front().best.assumption.form != explanation.best.assumption.form)
      history->has_one_cause = false;
    if (std::ranges::any_of(all, [&](Explanation& known) { return known.merge(explanation); })) continue;
    if (all.size() == max_explanations) all.pop_back();
    all.insert(all.begin(), explanation);
  }
}

void Memory::add_container(const Key& key) {
  if (!knows_container(key)) histories_of(key).back()->has_container = true;
}

void Memory::add_failure(const Key& key, std::uint64_t steps) {
  for (History* const history : histories_of(key)) history->wasted_steps += steps;
}

}  // namespace kparse::diagnose
