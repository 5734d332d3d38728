// SPDX-License-Identifier: MIT
// The model's readers and lint's tallies, when topics are joined and when idle entities expire.
#include <gtest/gtest.h>
#include <deque>

#include "checks/lint/engine/engine.h"
#include "kparse/api_key.h"
#include "model/consumers/readers.h"

namespace kparse::test {
namespace {

constexpr std::uint8_t orders_id[16] = {7};
constexpr TopicRef orders_by_name{"orders"}, orders_by_id{{}, orders_id};

class ModelReaders : public testing::Test {
 protected:
  const ConversationInfo& connect(std::string_view client = "10.0.0.1:5000") {
    return connections_.emplace_back(ConversationInfo{
        .number = connections_.size(), .client = client, .server = "10.0.0.9:9092", .client_direction = 0});
  }
  Frame frame(Side from) {
    now_.time_ns += 1'000'000;
    ++now_.packet;
    return {.from = from, .first = now_, .last = now_, .completed = now_};
  }
  /// Fetches one record of a partition that ends at offset 100.
  void fetch(const ConversationInfo& c, const TopicRef& topic, std::int64_t offset, std::int32_t partition = 0) {
    const Request request{.frame = frame(Side::client), .api_key = api_key::fetch, .serial = now_.packet};
    const FetchTarget target{topic, partition, offset};
    FetchAsked asked;
    asked.named = {&target, 1};
    events_.begin_request(c, request);
    events_.on_fetch_asked(asked);
    events_.end_request(c, request, {});

    Response response{.frame = frame(Side::server), .matched = true, .api_key = api_key::fetch};
    response.serial = request.serial;
    response.request_first = request.frame.first;
    Batch batch;
    batch.base_offset = offset;
    events_.begin_response(c, response);
    events_.on_batch({.via = Via::fetch, .topic = topic, .partition = partition, .batch = batch});
    events_.on_fetch_answered({.asked_known = true});
    events_.on_partition_fetched(
        {.topic = topic, .partition = partition, .high_watermark = 100, .asked_offset = offset});
    events_.end_response(c, response, {});
  }
  void produce_without_acks(const ConversationInfo& c, const TopicRef& topic) {
    const Request request{.frame = frame(Side::client), .api_key = api_key::produce, .serial = now_.packet};
    events_.begin_request(c, request);
    events_.on_acks(0);
    events_.on_partition({topic, 0});
    events_.end_request(c, request, {});
  }
  std::vector<std::int64_t> behind() {
    std::vector<std::int64_t> all;
    model_.part<model::Readers>().all().each([&](const model::Reader& reader) { all.push_back(reader.behind()); });
    return all;
  }
  std::string findings() {
    std::string all;
    for (const Finding& f : engine_.finish(now_))
      all += std::string(f.rule->id) + " " + f.topic + " " + std::to_string(f.count) + ";";
    return all;
  }

  std::deque<ConversationInfo> connections_;
  Cluster cluster_;
  model::Model model_{cluster_, {.mib = 8}};
  lint::Engine engine_{model_, {.select = {"KP-FETCH-STUCK", "KP-ACKS0"}}, nullptr};
  Observer& events_ = model_.events();
  Stamp now_;
};

TEST_F(ModelReaders, ConcurrentConnectionsAreTwoReadersAndConsecutiveOnesAreOne) {
  const ConversationInfo& first = connect();
  fetch(first, orders_by_name, 10);
  fetch(connect(), orders_by_name, 70);
  events_.on_close(first, now_);
  fetch(connect(), orders_by_name, 11);
  EXPECT_EQ(behind(), (std::vector<std::int64_t>{89, 30}));
}

TEST_F(ModelReaders, AReaderContinuesWhenItsTopicIsJoined) {
  const ConversationInfo& stuck = connect();
  fetch(connect("10.0.0.2:5000"), orders_by_id, 5);
  fetch(stuck, orders_by_name, 5);
  fetch(stuck, orders_by_name, 5);
  events_.on_topic_id({"orders", orders_id});
  fetch(stuck, orders_by_name, 5);
  EXPECT_EQ(behind().size(), 2U);
  EXPECT_EQ(findings(), "KP-FETCH-STUCK orders 3;");
}

TEST_F(ModelReaders, ShortLivedConsumersDoNotFillTheTable) {
  for (std::int32_t round = 0; round < 100; ++round) {
    const std::string client = "10.0.1." + std::to_string(round) + ":5000";
    const ConversationInfo& c = connect(client);
    for (std::int32_t partition = 0; partition < 100; ++partition) fetch(c, orders_by_name, 5, partition);
    events_.on_close(c, now_);
  }
  EXPECT_TRUE(engine_.limits().empty());
}

TEST_F(ModelReaders, ExpiryFreesIdleStateAndLosesNoFinding) {
  const ConversationInfo& c = connect();
  fetch(c, orders_by_name, 5);
  produce_without_acks(c, orders_by_name);
  produce_without_acks(c, orders_by_id);
  events_.on_topic_id({"orders", orders_id});
  produce_without_acks(c, {"busy"});
  model_.expire(now_.time_ns);
  model_.expire(now_.time_ns);
  EXPECT_TRUE(behind().empty());
  model_.part<model::Topics>().all().each([](const model::Topic& topic) { EXPECT_EQ(topic.name, "busy"); });
  produce_without_acks(c, orders_by_name);
  EXPECT_EQ(findings(), "KP-ACKS0 orders 3;KP-ACKS0 busy 1;");
}

}  // namespace

}  // namespace kparse::test
