// SPDX-License-Identifier: MIT
#include "stream/frame/request_map.h"

#include <gtest/gtest.h>

#include <map>
#include <memory>
#include <random>
#include <utility>
#include <vector>

namespace kparse {
namespace {

std::vector<int> of(const RequestMap<int>& s, std::uint64_t serial) {
  std::vector<int> out;
  s.each(serial, [&](int v) { out.push_back(v); });
  return out;
}

TEST(RequestMap, KeepsUntilForgotten) {
  RequestMap<int> s;
  EXPECT_TRUE(s.empty());
  s.erase(3);
  s.add(3, 30);
  s.add(3, 31);
  s.add(5, 50);
  EXPECT_EQ(of(s, 3), (std::vector{30, 31}));
  EXPECT_EQ(of(s, 4), std::vector<int>{});
  s.erase(5);  // not in their order
  EXPECT_EQ(of(s, 5), std::vector<int>{});
  EXPECT_EQ(of(s, 3), (std::vector{30, 31}));
  s.erase(3);
  EXPECT_TRUE(s.empty());
}

TEST(RequestMap, AsAMapWould) {
  std::mt19937 random(7);
  RequestMap<int> s;
  std::multimap<std::uint64_t, int> known;
  std::uint64_t next = 0;
  for (int step = 0; step < 20'000; ++step) {
    if (random() % 3 != 0 || known.empty()) {
      next += random() % 2;
      s.add(next, step);
      known.emplace(next, step);
    } else {
      const std::uint64_t serial = random() % 4 == 0 ? random() % (next + 1) : known.begin()->first;
      s.erase(serial);
      known.erase(serial);
    }
    const std::uint64_t asked = next - random() % 8;
    std::vector<int> expected;
    for (auto [at, end] = known.equal_range(asked); at != end; ++at) expected.push_back(at->second);
    ASSERT_EQ(of(s, asked), expected);
  }
  std::vector<std::pair<std::uint64_t, int>> all;
  s.each([&](std::uint64_t serial, int v) { all.emplace_back(serial, v); });
  EXPECT_EQ(all, (std::vector<std::pair<std::uint64_t, int>>(known.begin(), known.end())));
}

TEST(RequestMap, TheOldestGoWhereThereAreTooMany) {
  RequestMap<int> s;
  for (std::size_t n = 0; n < RequestMap<int>::max_items + 2; ++n) s.add(n, static_cast<int>(n));
  EXPECT_EQ(of(s, 1), std::vector<int>{});
  EXPECT_EQ(of(s, 2), (std::vector{2}));
  EXPECT_EQ(of(s, RequestMap<int>::max_items + 1), (std::vector{static_cast<int>(RequestMap<int>::max_items + 1)}));
  EXPECT_EQ(s.dropped(), 2u);
}

TEST(RequestMap, FindsAndTakesValuesAddedInAnyOrder) {
  RequestMap<int> s;
  for (const int serial : {5, 9, 2, 7}) s.add(serial, 10 * serial);
  s.add(5, 51);
  EXPECT_EQ(*s.oldest(), 20);
  EXPECT_EQ(of(s, 5), (std::vector{50, 51}));
  EXPECT_EQ(s.find(6), nullptr);
  EXPECT_EQ(s.take(5), 50);
  EXPECT_EQ(s.take(5), std::nullopt);
  EXPECT_EQ(s.find_at_or_before(1), nullptr);
  EXPECT_EQ(*s.find_at_or_before(6), 20);
  EXPECT_EQ(*s.find_at_or_before(7), 70);
  EXPECT_EQ(*s.find_at_or_before(UINT64_MAX), 90);
  s.add(5, 52);
  EXPECT_EQ(*s.find(5), 52);
}

TEST(RequestMap, ReleasesErasedAndDroppedValues) {
  const auto owned = std::make_shared<int>();
  RequestMap<std::shared_ptr<int>, 3> s;
  for (int serial = 0; serial < 3; ++serial) s.add(serial, owned);
  s.erase(1);
  EXPECT_EQ(owned.use_count(), 3);
  s.add(3, nullptr);
  EXPECT_EQ(owned.use_count(), 2);
  EXPECT_EQ(s.dropped(), 1u);
  EXPECT_EQ(*s.oldest(), owned);
}

TEST(RequestMap, HoldsMoveOnlyValuesAndCanBeMoved) {
  RequestMap<std::unique_ptr<int>> from;
  for (int serial = 0; serial < 20; ++serial) from.add(serial, std::make_unique<int>(serial));
  const auto to = std::move(from);
  EXPECT_EQ(**to.find(17), 17);
  EXPECT_TRUE(from.empty());  // NOLINT(bugprone-use-after-move,clang-analyzer-cplusplus.Move)
}

}  // namespace
}  // namespace kparse
