// SPDX-License-Identifier: MIT
#include "stream/frame/connection_map.h"

#include <gtest/gtest.h>

#include <map>
#include <random>
#include <string>

namespace kparse {
namespace {

struct OpenConnection {
  std::uint64_t number;
  std::uint32_t slot;
};

TEST(ConnectionMap, ConstructsAValueOnce) {
  ConnectionMap<std::string> map;
  const OpenConnection c{0, 3};
  EXPECT_EQ(map.find(c), nullptr);
  const std::string* const first = &map.get(c, "first");
  EXPECT_EQ(map.get(c, "second"), "first");
  EXPECT_EQ(map.prefetch(c, 0), nullptr);
  EXPECT_EQ(map.prefetch(c, 1), first);
  map[OpenConnection{1, 3}] = "same slot";
  EXPECT_EQ(map.find(c), first);
  EXPECT_EQ(*map.take(c), "first");
  EXPECT_EQ(map.take(c), nullptr);
}

TEST(ConnectionMap, AgreesWithStdMapWhenSlotsAreSharedOrHuge) {
  std::mt19937 random(1);
  ConnectionMap<int> map;
  std::map<std::uint64_t, int> expected;
  for (int step = 0; step < 20'000; ++step) {
    const std::uint64_t number = random() % 40;
    const OpenConnection c{number, number % 13 == 0 ? UINT32_MAX : static_cast<std::uint32_t>(number % 16)};
    ASSERT_EQ(map.find(c) != nullptr, expected.contains(number));
    if (random() % 3 == 0) {
      map.erase(c);
      expected.erase(number);
    } else {
      ASSERT_EQ(++map[c], ++expected[number]);
    }
  }
  std::map<std::uint64_t, int> all;
  std::as_const(map).each([&](std::uint64_t number, int value) { EXPECT_TRUE(all.emplace(number, value).second); });
  EXPECT_EQ(all, expected);
}

TEST(ConnectionMap, DropsTheOldestOfValuesThatAreNeverErased) {
  ConnectionMap<int> map;
  for (std::uint64_t number = 0; number < ConnectionMap<int>::max_overflow + 3; ++number)
    map[OpenConnection{number, 0}] = 1;
  EXPECT_EQ(map.dropped(), 2u);
  EXPECT_EQ(map.find(OpenConnection{1, 0}), nullptr);
  EXPECT_NE(map.find(OpenConnection{2, 0}), nullptr);
}

}  // namespace
}  // namespace kparse
