// SPDX-License-Identifier: MIT
#include "analysis/records/produce_hold.h"

#include <gtest/gtest.h>

#include <deque>
#include <random>
#include <string>

namespace kparse::analysis {
namespace {

void hold_field(ProduceHold& hold, ProduceHold::Queue& q, std::uint64_t serial, const std::string& records) {
  Request r;
  r.serial = serial;
  r.client_id = "client";
  hold.add(q, r, {"topic"}, 0, {reinterpret_cast<const std::uint8_t*>(records.data()), records.size()});
}

std::string take_fields(ProduceHold& hold, ProduceHold::Queue& q, std::uint64_t serial) {
  std::string all;
  hold.take(q, serial, [&all](const HeldField& f, std::string_view client_id) {
    EXPECT_EQ(client_id, "client");
    EXPECT_EQ(f.topic().name, "topic");
    all += text(f.records());
  });
  return all;
}

TEST(ProduceHold, ASmallRequestDoesNotKeepTheMemoryOfALargeOne) {
  const ConversationInfo info;
  ProduceHold hold;
  ProduceHold::Queue q(info);
  for (std::uint64_t serial = 0; const std::size_t size : {500'000, 200}) {
    hold_field(hold, q, ++serial, std::string(size, 'x'));
    EXPECT_LE(hold.held(), 2 * size);
    EXPECT_EQ(take_fields(hold, q, serial).size(), size);
  }
}

TEST(ProduceHold, GivesBackInAnyOrderAndTheOldestPastItsLimit) {
  const ConversationInfo info;
  ProduceHold hold(200'000);
  std::deque<ProduceHold::Queue> queues;
  for (int n = 0; n < 3; ++n) queues.emplace_back(info);
  std::map<std::uint64_t, std::string> waiting;  // by serial, which also tells the queue
  const auto take = [&](std::uint64_t serial) {
    EXPECT_EQ(take_fields(hold, queues[serial % 3], serial), waiting[serial]) << serial;
    waiting.erase(serial);
  };
  std::mt19937 random(1);
  int surplus = 0;
  for (std::uint64_t serial = 50; serial < 5000; ++serial) {
    for (auto n = random() % 4; n > 0; --n) {
      const std::string records(1 + random() % (random() % 8 ? 400 : 6000), static_cast<char>(random()));
      hold_field(hold, queues[serial % 3], serial, records);
      waiting[serial] += records;
    }
    for (ProduceHold::Queue* q; (q = hold.surplus()); ++surplus) {
      ASSERT_EQ(q->oldest()->serial, waiting.begin()->first);
      take(q->oldest()->serial);
    }
    for (auto n = serial / 500 % 4; n > 0; --n) take(serial - random() % 50);
  }
  EXPECT_GT(surplus, 100);
  while (!waiting.empty()) take(waiting.rbegin()->first);
  EXPECT_EQ(hold.held(), 0u);
}

// Pages are given back only for a block that finds no hole: in a steady stream that would be all the time, for nothing.
TEST(HeapHoles, AreFilledByBlocksOfAboutTheirSize) {
  HeapHoles holes;
  EXPECT_FALSE(holes.fill(1100));
  holes.freed(1100);
  holes.freed(1100);
  EXPECT_FALSE(holes.fill(3'000'000));
  EXPECT_TRUE(holes.fill(1200));
  EXPECT_TRUE(holes.fill(1200));
  EXPECT_FALSE(holes.fill(1200));
}

}  // namespace
}  // namespace kparse::analysis
