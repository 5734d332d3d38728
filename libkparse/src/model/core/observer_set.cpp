// SPDX-License-Identifier: MIT
#include "model/core/observer_set.h"

namespace kparse::model {

ObserverSet::ObserverSet() noexcept = default;
ObserverSet::~ObserverSet() = default;

void ObserverSet::insert(std::vector<Entry>& list, const Entry& entry) {
  list.insert(std::ranges::upper_bound(list, entry.stage, {}, &Entry::stage), entry);
}

void ObserverSet::stop() noexcept {
  const auto uses_model = [](const Entry& entry) { return entry.stage != Stage::caller; };
#define KPARSE_EVENT(name, parameters, arguments) \
  if (&name##_ != &on_failure_) std::erase_if(name##_, uses_model);
#include "kparse/events.def"
}

Wants ObserverSet::wants() const noexcept {
  Wants wanted = Wants::basics;
  for (const Entry& entry : all_) wanted = wanted | entry.observer->wants();
  return wanted;
}

void ObserverSet::prefetch(const ConversationInfo& connection, int step) const noexcept {
  for (const Entry& entry : prefetching_) entry.observer->prefetch(connection, step);
}

#define KPARSE_EVENT(name, parameters, arguments)                      \
  void ObserverSet::name parameters {                                  \
    for (const Entry& entry : name##_) entry.observer->name arguments; \
  }
#include "kparse/events.def"

}  // namespace kparse::model
