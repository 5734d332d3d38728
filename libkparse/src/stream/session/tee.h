// SPDX-License-Identifier: MIT
// One stream of events for several observers. Costs a virtual call for each event and observer.
#pragma once

#include <memory>
#include <vector>

#include "kparse/events.h"

namespace kparse {

/// Tells each of them all that any of them wants: one that asked for less hears more than it asked for.
class Tee final : public Observer {
 public:
  /// At least one. Nearly always they are two, so there is no loop: a third is behind a further tee.
  explicit Tee(const std::vector<Observer*>& all)
      : rest_(all.size() > 2 ? std::make_unique<Tee>(std::vector(all.begin() + 1, all.end())) : nullptr),
        first_(all.at(0)),
        second_(all.size() == 2 ? all[1] : rest_.get()) {}

  Wants wants() const noexcept override { return first_->wants() | (second_ ? second_->wants() : Wants::basics); }
#define KPARSE_EVENT(name, parameters, arguments) \
  void name parameters override {                 \
    first_->name arguments;                       \
    if (second_) second_->name arguments;         \
  }
#include "kparse/events.def"
  void prefetch(const ConversationInfo& c, int step) const noexcept override {
    first_->prefetch(c, step);
    if (second_) second_->prefetch(c, step);
  }

 private:
  std::unique_ptr<Tee> rest_;
  Observer *first_, *second_;
};

}  // namespace kparse
