// SPDX-License-Identifier: MIT
#include "model/core/observer_set.h"

#include <gtest/gtest.h>

#include <string>

namespace kparse::model {
namespace {

/// Appends its letter and the value of each throttle event to a log.
struct HearsThrottles final : Observer {
  HearsThrottles(std::string& to, char name, Wants what = Wants::basics) : log(to), letter(name), wanted(what) {}
  [[nodiscard]] Wants wants() const noexcept override { return wanted; }
  void on_throttle(std::int32_t ms) override { log += letter + std::to_string(ms); }

  std::string& log;
  char letter;
  Wants wanted;
};

struct HearsAcks final : Observer {
  explicit HearsAcks(std::string& to) : log(to) {}
  void on_acks(std::int16_t acks) override { log += "acks" + std::to_string(acks); }

  std::string& log;
};

struct HasFastPaths final : Observer, RoutineObserver {
  RoutineObserver* routine_observer() noexcept override { return this; }
  void on_produce_request(const ConversationInfo& /*connection*/, const Request& /*request*/,
                          std::span<const PartitionData> /*partitions*/) override {}
  void on_produce_response(const ConversationInfo& /*connection*/, const Response& /*response*/,
                           std::span<const PartitionData> /*partitions*/) override {}
  void on_fetch_partitions(std::span<const PartitionData> /*partitions*/) override {}
};

TEST(ObserverSet, AnEventGoesToItsSubscribersInTheOrderOfAdding) {
  std::string log;
  HearsThrottles a(log, 'a');
  HearsThrottles b(log, 'b');
  HearsAcks acks(log);
  ObserverSet set;
  set.add(b);
  set.add(acks);
  set.add(a);
  set.entry().on_throttle(7);
  set.entry().on_long_poll(500, true);
  set.entry().on_acks(1);
  set.entry().on_throttle(8);
  EXPECT_EQ(log, "b7a7acks1b8a8");
}

TEST(ObserverSet, AnObserverThatIsAddedByItsBaseClassGetsEveryEvent) {
  std::string log;
  HearsThrottles throttles(log, 'a');
  HearsAcks acks(log);
  ObserverSet set;
  set.add<Observer>(throttles);
  set.add<Observer>(acks);
  set.entry().on_acks(-1);
  set.entry().on_throttle(3);
  EXPECT_EQ(log, "acks-1a3");
}

struct CountsThrottles : Observer {
  void on_throttle(std::int32_t /*ms*/) override { ++calls; }
  int calls = 0;
};

/// A call that reaches Observer's empty function leaves no trace. This class counts the calls, while its member
/// `on_throttle` is Observer's, as in a class that has not subscribed.
struct LooksUnsubscribed final : CountsThrottles {
  using Observer::on_throttle;
};

TEST(ObserverSet, AnObserverThatHasNotSubscribedIsNotCalled) {
  LooksUnsubscribed unsubscribed;
  CountsThrottles subscribed;
  ObserverSet set;
  set.add(unsubscribed);
  set.add(subscribed);
  set.entry().on_throttle(1);
  EXPECT_EQ(subscribed.calls, 1);
  EXPECT_EQ(unsubscribed.calls, 0);
  static_cast<Observer&>(unsubscribed).on_throttle(1);
  EXPECT_EQ(unsubscribed.calls, 1) << "a call would have been counted";
}

TEST(ObserverSet, WantsWhatAnyObserverWants) {
  std::string log;
  HearsThrottles groups(log, 'g', Wants::groups);
  HearsThrottles batches(log, 'b', Wants::batches);
  ObserverSet set;
  EXPECT_EQ(set.entry().wants(), Wants::basics);
  set.add(groups);
  set.add(batches);
  EXPECT_EQ(set.entry().wants(), Wants::groups | Wants::batches);
}

TEST(ObserverSet, OnlyALoneObserverKeepsItsFastPaths) {
  HasFastPaths fast;
  ObserverSet set;
  set.add(fast);
  EXPECT_EQ(set.entry().routine_observer(), &fast);

  std::string log;
  HearsAcks other(log);
  set.add(other);
  EXPECT_EQ(set.entry().routine_observer(), nullptr) << "the other observer would miss events";
}

}  // namespace
}  // namespace kparse::model
