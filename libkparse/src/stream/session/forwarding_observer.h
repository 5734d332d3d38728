// SPDX-License-Identifier: MIT
// A base class for filters: override the events to drop or change, and the others pass through.
#pragma once

#include "kparse/events.h"

namespace kparse {

/// Forwards every event, wants() and prefetch() to another observer, which must outlive this one.
/// routine_observer() is not forwarded, because its events would bypass the overrides of a derived class.
class ForwardingObserver : public Observer {
 public:
  explicit ForwardingObserver(Observer& next) noexcept : next_(next) {}

#define KPARSE_EVENT(name, parameters, arguments) \
  void name parameters override { next_.name arguments; }
#include "kparse/events.def"

  [[nodiscard]] Wants wants() const noexcept override { return next_.wants(); }
  void prefetch(const ConversationInfo& connection, int step) const noexcept override {
    next_.prefetch(connection, step);
  }

 protected:
  [[nodiscard]] Observer& next() const noexcept { return next_; }

 private:
  Observer& next_;
};

}  // namespace kparse
