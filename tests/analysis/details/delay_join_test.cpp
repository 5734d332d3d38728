// SPDX-License-Identifier: MIT
#include "analysis/trace/delay_join.h"

#include <gtest/gtest.h>

#include <array>

namespace kparse::analysis::trace {
namespace {

constexpr std::array<std::uint32_t, 2> actors{0, 1};

/// A topic that is produced to by name and fetched by id.
struct Join {
  TopicLabels topics;
  PartitionKey by_name{0, 0}, by_id{1, 0};
  DelayJoin join;

  explicit Join(const DelayLimits& limits = {}) : join(limits) {
    topics.entries = {{{"orders", ""}, by_name.topic}, {{"", "id"}, by_id.topic}};
  }

  void learn_name() { topics.entries[by_name.topic].same = by_id.topic; }
  void make_room() {
    if (!join.full()) return;
    join.make_room(topics, actors);
    EXPECT_FALSE(join.full());
  }
  void produce(std::int64_t from, std::int64_t to, std::int64_t time_ns, std::uint32_t broker = 0) {
    make_room();
    join.add_produced(by_name, {.from = from, .to = to, .time_ns = time_ns, .broker = broker});
  }
  void fetch(std::int64_t from, std::int64_t to, std::int64_t time_ns, std::uint32_t reader = 0) {
    make_room();
    join.add_fetched(by_id, {.from = from, .to = to, .time_ns = time_ns}, reader);
  }
  std::vector<Delay> finish() {
    learn_name();
    return join.finish(topics, actors);
  }
  [[nodiscard]] std::uint64_t left_out() const {
    std::uint64_t sum = 0;
    for (const analysis::TableLimit& l : join.limits()) sum += l.left_out;
    return sum;
  }
};

TEST(DelayJoin, EachConsumerCountsEachRecordOnce) {
  Join j;
  j.fetch(8, 11, 130);  // before the Produce response; 8 and 9 were produced before the capture
  j.produce(10, 14, 100);
  j.fetch(10, 14, 150);
  j.fetch(10, 14, 190, 1);
  const std::vector<Delay> rows = j.finish();
  ASSERT_EQ(rows.size(), 2U);
  EXPECT_EQ(rows[0].records, 7U);
  EXPECT_EQ(rows[0].matched, 5U);
  EXPECT_EQ(rows[0].ns.percentile(40), 30);
  EXPECT_EQ(rows[0].ns.percentile(50), 50);
  EXPECT_EQ(rows[1].ns.min(), 90);
  EXPECT_EQ(j.left_out(), 0U);
}

TEST(DelayJoin, ARequestThatLacksBytesHasNoDelay) {
  Join j;
  j.join.add_produced(j.by_name, {.from = 0, .to = 0, .time_ns = 1, .timed = false});
  j.fetch(0, 0, 5);
  const Delay row = j.finish().at(0);
  EXPECT_EQ(row.matched, 1U);
  EXPECT_EQ(row.ns.count(), 0U);
}

// With acks=1, a deposed leader acknowledges offsets that the new leader also gives out, and then truncates them.
TEST(DelayJoin, WritesToADeposedLeaderAreNotTheOrigin) {
  Join j;
  j.produce(0, 1, 100);
  j.produce(2, 3, 100);
  j.produce(0, 2, 10, 7);
  j.produce(3, 3, 105, 7);
  j.fetch(0, 3, 110);
  const Delay row = j.finish().at(0);
  EXPECT_EQ(row.matched, 4U);
  EXPECT_EQ(row.ns.min(), 10);
  EXPECT_EQ(row.ns.max(), 10);
}

TEST(DelayJoin, ACaptureMuchLongerThanTheWindowLosesNothing) {
  Join j({.window = 64});
  j.learn_name();
  for (std::int64_t i = 0; i < 10'000; ++i) {
    j.fetch(2 * i, 2 * i, 10 * i + 3);  // The odd offsets are transaction markers.
    j.produce(2 * i, 2 * i, 10 * i);
  }
  j.fetch(0, 0, 1'000'000);
  const Delay row = j.finish().at(0);
  EXPECT_EQ(row.ns.count(), 10'000U);
  EXPECT_EQ(row.ns.max(), 3);
  EXPECT_EQ(j.left_out(), 0U);
}

TEST(DelayJoin, RecordsOfAConsumerThatLagsBeyondTheWindowAreReportedAsLeftOut) {
  Join j({.window = 64});
  j.learn_name();
  for (std::int64_t i = 0; i < 1000; ++i) j.produce(i, i, i);
  j.fetch(0, 999, 2000);
  const Delay row = j.finish().at(0);
  EXPECT_GE(row.matched, 32U);
  EXPECT_LE(row.matched, 64U);
  EXPECT_EQ(row.matched + j.left_out(), 1000U);
}

TEST(DelayJoin, RecordsFetchedLongBeforeTheTopicHasANameAreReportedAsLeftOut) {
  Join j({.window = 64});
  for (std::int64_t i = 0; i < 1000; ++i) {
    if (i == 500) j.learn_name();
    j.produce(i, i, i);
    j.fetch(i, i, i + 1);
  }
  const Delay row = j.finish().at(0);
  EXPECT_GE(row.matched, 500U);
  EXPECT_EQ(row.matched + j.left_out(), 1000U);
}

TEST(DelayJoin, RowsAreBounded) {
  Join j({.rows = 1});
  j.fetch(0, 2, 1, 0);
  j.fetch(0, 2, 1, 1);
  EXPECT_EQ(j.finish().size(), 1U);
  EXPECT_EQ(j.left_out(), 3U);
}

}  // namespace
}  // namespace kparse::analysis::trace
