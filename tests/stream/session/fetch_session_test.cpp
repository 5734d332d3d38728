// SPDX-License-Identifier: MIT
#include "kparse/fetch_session.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <map>
#include <random>
#include <string>
#include <utility>
#include <vector>

#include "stream/session/cluster_state.h"

namespace kparse::test {
namespace {

TEST(FetchSession, AgreesWithASortedMap) {
  using Key = std::pair<TopicKept, std::int32_t>;
  const std::array<std::string, 3> names{"", "a", "a topic whose name needs an allocation"};
  const std::array<std::array<std::uint8_t, 16>, 3> ids{{{0}, {1}, {200}}};
  std::mt19937 random(1);  // NOLINT(cert-msc32-c,cert-msc51-cpp): the test must repeat
  FetchSession session;
  std::map<Key, std::int64_t> expected;
  for (std::int64_t step = 0; step < 20'000; ++step) {
    const TopicRef topic{.name = names[random() % 3], .id = random() % 2 == 0 ? ids[random() % 3].data() : nullptr};
    const auto partition = static_cast<std::int32_t>(random() % 150) - 1;
    const Key key{kept(topic), partition};
    ASSERT_EQ(session.offset(topic, partition), expected.contains(key) ? expected[key] : -1);
    // It fills and empties in turns, so that blocks are both split and removed.
    if (step / 5'000 % 2 == 0 || random() % 50 == 0) {
      session.put({.topic = topic, .partition = partition, .offset = step});
      expected[key] = step;
    } else {
      session.forget(topic, partition);
      expected.erase(key);
    }
    ASSERT_EQ(session.size(), expected.size());
    if (step % 500 != 0) continue;
    std::vector<std::pair<const Key, std::int64_t>> listed;
    FetchSession(session).each([&listed](const FetchTarget& target) {
      listed.emplace_back(Key{kept(target.topic), target.partition}, target.offset);
    });
    ASSERT_TRUE(std::ranges::equal(listed, expected)) << step;
  }
}

}  // namespace
}  // namespace kparse::test
