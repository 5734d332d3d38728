// SPDX-License-Identifier: MIT
#include "analysis/common/pending_requests.h"

#include <gtest/gtest.h>

namespace kparse::analysis {
namespace {

ConversationInfo connection_numbered(std::uint32_t number) {
  ConversationInfo connection;
  connection.number = number;
  connection.slot = number;
  return connection;
}

TEST(PendingRequests, ARequestHasOneValueUntilItIsTaken) {
  const ConversationInfo c = connection_numbered(0);
  PendingRequests<int> pending;
  EXPECT_TRUE(pending.empty());
  EXPECT_EQ(pending.find(c, 5), nullptr);
  EXPECT_EQ(pending.take(c, 5), std::nullopt);

  EXPECT_EQ(pending.at(c, 5), 0);
  pending.at(c, 5) = 42;
  EXPECT_EQ(pending.size(), 1U);
  EXPECT_EQ(pending.find(c, 5), &pending.at(c, 5));
  EXPECT_EQ(pending.take(c, 6), std::nullopt);
  EXPECT_EQ(pending.size(), 1U);

  EXPECT_EQ(pending.take(c, 5), 42);
  EXPECT_EQ(pending.take(c, 5), std::nullopt);
  EXPECT_TRUE(pending.empty());
}

TEST(PendingRequests, ClosingForgetsWhatIsLeftOfOneConnection) {
  const ConversationInfo first = connection_numbered(0);
  const ConversationInfo second = connection_numbered(1);
  PendingRequests<int> pending;
  for (const int serial : {1, 2, 3}) pending.at(first, serial) = serial;
  pending.at(second, 2) = 20;
  EXPECT_EQ(pending.take(first, 2), 2);
  EXPECT_EQ(pending.size(), 3U);

  pending.close(first);
  pending.close(first);
  EXPECT_EQ(pending.size(), 1U);
  EXPECT_EQ(pending.find(first, 1), nullptr);
  EXPECT_EQ(pending.take(second, 2), 20);
}

TEST(PendingRequests, TheSizeExcludesWhatAFullConnectionHasDropped) {
  constexpr std::uint64_t capacity = 1U << 16;  // RequestMap's default
  const ConversationInfo c = connection_numbered(0);
  PendingRequests<int> pending;
  for (std::uint64_t serial = 0; serial < capacity + 10; ++serial) pending.at(c, serial) = 1;
  EXPECT_EQ(pending.size(), capacity);
  EXPECT_EQ(pending.find(c, 9), nullptr);
  EXPECT_NE(pending.find(c, 10), nullptr);
  pending.close(c);
  EXPECT_TRUE(pending.empty());
}

}  // namespace
}  // namespace kparse::analysis
