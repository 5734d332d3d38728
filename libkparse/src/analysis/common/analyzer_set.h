// SPDX-License-Identifier: MIT
// One stream of events for several observers. Each event goes only to those that override it.
#pragma once

#include <cstddef>
#include <type_traits>
#include <vector>

#include "kparse/events.h"

namespace kparse::analysis {

class AnalyzerSet final : public Observer {
 public:
  /// Observers get each event in the order in which they were added. One whose type is not final gets every event,
  /// since a derived class may override any of them.
  template <class T>
  void add(T& observer) {
    all_.push_back(&observer);
#define KPARSE_EVENT(name, parameters, arguments)                                                      \
  if constexpr (!std::is_final_v<T> || !std::is_same_v<decltype(&T::name), decltype(&Observer::name)>) \
    name##_.push_back(&observer);
#include "kparse/events.def"
  }

  /// What the source of events should call. A lone observer is called directly, and so keeps its fast paths.
  [[nodiscard]] Observer& entry() noexcept { return all_.size() == 1 ? *all_.front() : *this; }

  [[nodiscard]] Wants wants() const noexcept override {
    Wants wanted = Wants::basics;
    for (const Observer* observer : all_) wanted = wanted | observer->wants();
    return wanted;
  }
  void prefetch(const ConversationInfo& connection, int step) const noexcept override {
    for (const Observer* observer : all_) observer->prefetch(connection, step);
  }
#define KPARSE_EVENT(name, parameters, arguments)                 \
  void name parameters override {                                 \
    for (Observer * observer : name##_) observer->name arguments; \
  }
#include "kparse/events.def"

 private:
  std::vector<Observer*> all_;
#define KPARSE_EVENT(name, parameters, arguments) std::vector<Observer*> name##_;
#include "kparse/events.def"
};

}  // namespace kparse::analysis
