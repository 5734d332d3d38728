// SPDX-License-Identifier: MIT
// The model's writes, producers, retries and held offsets.
#include <gtest/gtest.h>

#include "model/error_code.h"
#include "model/producers/holds.h"
#include "model/producers/sequences.h"
#include "support.h"

namespace kparse::model {
namespace {

constexpr std::array<std::uint8_t, 16> first_id{1}, second_id{2};
constexpr TopicRef orders{"orders", nullptr};

struct ProducerModel : testing::Test {
  ProducerModel() {
    model.listen<&ProducerModel::on_sent, &ProducerModel::on_rejected, &ProducerModel::on_wrong,
                 &ProducerModel::on_ended, &ProducerModel::on_appended>(this);
    other.info.number = 1;
    other.info.server = "10.0.0.3:9092";
  }
  void on_sent(const ProducerSent& sent) { logged += sent.duplicate ? 0 : sent.records; }
  void on_rejected(const BatchRejected& rejected) { logged -= rejected.records; }
  void on_wrong(const OutOfSequence& wrong) { expected.push_back(wrong.expected); }
  void on_ended(const HoldEnded& end) { ended.push_back(end.hold.offset); }
  void on_appended(const Appended& result) { appended.push_back(result.records); }

  void batch(const TopicRef& topic, std::int32_t base, std::int32_t count, Sequence sequence) {
    Batch b;
    b.magic = 2;
    b.producer_id = producer_id;
    b.producer_epoch = 0;
    b.base_sequence = base;
    b.count = count;
    model.events().on_batch(
        {.via = Via::produce, .topic = topic, .partition = partition, .batch = b, .sequence = sequence});
  }
  std::uint64_t send(std::int32_t base, Sequence sequence = Sequence::next, const TopicRef& topic = orders) {
    return talk.request([&] { batch(topic, base, 2, sequence); });
  }
  void respond(std::uint64_t serial, std::int16_t error = 0, const std::vector<TopicRef>& topics = {orders}) {
    const auto body = [&] {
      for (const TopicRef& topic : topics)
        model.events().on_produce_answered({serial, topic, partition, error, error == 0 ? 10 : -1, -1});
    };
    talk.response(body, serial);
  }
  /// Five seconds after the previous one.
  void fetch(test::Talk& on, std::int64_t stable, std::int64_t end, std::int16_t error = 0,
             const TopicRef& topic = orders) {
    on.packet = std::max(talk.packet, other.packet) + 5'000;
    const PartitionFetched result{
        .topic = topic, .partition = 0, .error = error, .high_watermark = end, .last_stable_offset = stable};
    on.response([&] { model.events().on_partition_fetched(result); }, on.request([] {}, 1), 1);
  }
  /// The offsets that are held, each with the second in which it was first seen.
  using Held = std::vector<std::pair<std::int64_t, std::int64_t>>;
  Held held() {
    Held found;
    model.part<Holds>().all().each([&](const Hold& hold) {
      if (hold.state == Hold::State::held) found.emplace_back(hold.offset, hold.since.time_ns / 1'000'000'000);
    });
    return found;
  }

  Cluster cluster;
  Model model{cluster};
  test::Talk talk{model.events()}, other{model.events()};
  std::int64_t producer_id = 9, logged = 0;
  std::int32_t partition = 0;
  using Numbers = std::vector<std::int64_t>;
  Numbers expected, ended, appended;
};

TEST_F(ProducerModel, AResponseFindsItsWritesInAnyOrderAndAfterTopicsAreJoined) {
  fetch(other, 0, 0, 0, {"", first_id.data()});
  const auto serial = talk.request([&] {
    batch(orders, 0, 3, Sequence::first);
    batch({"audit", nullptr}, 0, 5, Sequence::first);
  });
  model.events().on_topic_id({"orders", first_id.data()});
  respond(serial, 0, {{"audit", nullptr}, {"other", nullptr}, orders});
  EXPECT_EQ(appended, (Numbers{5, 0, 3}));
}

TEST_F(ProducerModel, ABatchIsLoggedOnceIfAnyAttemptIsNotRejected) {
  const auto first = send(0), second = send(0, Sequence::repeated);
  respond(first, error_code::not_leader_or_follower);
  respond(second);
  EXPECT_EQ(logged, 2);
  respond(send(2), error_code::not_enough_replicas);
  respond(send(2, Sequence::repeated), error_code::not_enough_replicas);
  EXPECT_EQ(logged, 2);
}

TEST_F(ProducerModel, SequencesContinueWhenATopicIsNamedOrRecreated) {
  send(0, Sequence::first, {"", first_id.data()});
  send(3, Sequence::gap, {"orders", first_id.data()});
  send(5, Sequence::next, {"orders", second_id.data()});
  send(8, Sequence::gap);
  EXPECT_EQ(expected, (Numbers{2, 7}));
}

TEST_F(ProducerModel, ALargeClusterFitsAndExpires) {
  for (partition = 0; partition < 50'000; ++partition) {
    producer_id = partition / 2;
    respond(send(0, Sequence::first));
  }
  for (const auto& [name, quota] : model.limits()) EXPECT_EQ(quota->left_out(), 0U) << name;
  --partition;
  const auto waiting = send(5, Sequence::gap);
  model.expire(INT64_MAX);
  respond(waiting);
  EXPECT_EQ(appended.back(), 2);
  talk.request([] {});
  model.expire(INT64_MAX);
  send(100, Sequence::gap);  // What came before it is no longer known.
  EXPECT_EQ(expected, Numbers{2});
}

TEST_F(ProducerModel, AHoldFollowsItsPartitionToANewLeader) {
  fetch(talk, 10, 12);
  fetch(talk, -1, -1, error_code::not_leader_or_follower);
  EXPECT_EQ(held(), Held());
  fetch(other, 10, 20);
  EXPECT_EQ(held(), (Held{{10, 5}}));
  fetch(other, 21, 21);
  EXPECT_EQ(ended, Numbers{10});
}

TEST_F(ProducerModel, ANewLeaderReleasesTheHoldOfOneThatHasGone) {
  fetch(talk, 10, 12);
  fetch(other, 13, 13);
  EXPECT_EQ(held(), Held());
}

TEST_F(ProducerModel, ATopicOfTheSameNameElsewhereDoesNotEndAHold) {
  fetch(talk, 10, 12);
  fetch(other, 900, 900);
  fetch(talk, 10, 12);
  EXPECT_EQ(held(), (Held{{10, 5}}));
}

TEST_F(ProducerModel, AHoldEndsWhenItsTopicIsRecreated) {
  fetch(talk, 10, 12);
  fetch(talk, 0, 3);
  EXPECT_EQ(ended, Numbers{10});
  EXPECT_EQ(held(), (Held{{0, 10}}));
}

TEST_F(ProducerModel, AHoldByNameAndByIdIsOne) {
  fetch(talk, 10, 12);
  fetch(talk, 10, 12, 0, {"", first_id.data()});
  model.events().on_topic_id({"orders", first_id.data()});
  EXPECT_EQ(held(), (Held{{10, 5}}));
}

}  // namespace

}  // namespace kparse::model
