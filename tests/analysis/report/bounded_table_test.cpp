// SPDX-License-Identifier: MIT
#include "analysis/common/bounded_table.h"

#include <map>
#include <random>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "analysis/report/topics.h"

namespace kparse::analysis::report {
namespace {

struct Count {
  std::uint64_t n = 0;
  [[nodiscard]] std::uint64_t weight() const noexcept { return n; }
  void merge(Count&& o) { n += o.n; }
};
using Table = BoundedTable<Count>;

void feed(Table& t, const std::string& key) {
  if (Table::Slot* slot = t.find_or_add(key)) ++slot->row.n;
}

std::map<std::string, std::uint64_t> rows(const Rows<Count>& t) {
  std::map<std::string, std::uint64_t> out;
  for (const auto& [key, row] : t.by_key) out[key] = row.n;
  return out;
}

std::vector<std::string> traffic() {
  std::mt19937 random(7);
  std::vector<std::string> keys;
  for (int i = 0; i < 5000; ++i) keys.push_back("topic-" + std::to_string(random() % 300));
  return keys;
}

TEST(BoundedTable, KeepsAllWhileThereIsRoom) {
  Table t(1000);
  std::map<std::string, std::uint64_t> truth;
  for (const std::string& key : traffic()) {
    feed(t, key);
    ++truth[key];
  }
  EXPECT_EQ(rows(t.copy()), truth);
  EXPECT_EQ(t.copy().left_out, 0u);
}

TEST(BoundedTable, CountsWhatItLeavesOutAndKeepsWholeRows) {
  Table t(50);
  std::map<std::string, std::uint64_t> truth;
  for (const std::string& key : traffic()) {
    feed(t, key);
    ++truth[key];
  }
  ASSERT_EQ(t.size(), 50u);
  std::uint64_t kept = 0;
  for (const auto& [key, n] : rows(t.copy())) {
    EXPECT_EQ(n, truth[key]) << key;
    kept += n;
  }
  EXPECT_EQ(kept + t.copy().left_out, 5000u);
}

TEST(BoundedTable, WhatStaysDependsNeitherOnOrderNorOnThreads) {
  const std::vector<std::string> keys = traffic();
  Table forward(50), backward(50), a(50), b(50), c(50);
  for (const std::string& key : keys) feed(forward, key);
  for (auto key = keys.rbegin(); key != keys.rend(); ++key) feed(backward, *key);
  for (std::size_t i = 0; i < keys.size(); ++i) feed(i % 7 == 0 ? a : i < 2000 ? b : c, keys[i]);
  Rows<Count> merged = c.take();
  merge_rows(merged, a.take(), 50);
  merge_rows(merged, b.take(), 50);
  EXPECT_EQ(rows(forward.copy()), rows(backward.copy()));
  EXPECT_EQ(rows(forward.copy()), rows(merged));
  EXPECT_EQ(forward.copy().left_out, merged.left_out);
  EXPECT_EQ(forward.copy().left_out, backward.copy().left_out);
}

TEST(BoundedTable, ASlotGivenAwayHasAnotherUid) {
  Table t(1);
  std::map<std::uint64_t, std::string> owners;
  for (int i = 0; i < 200; ++i) {
    const std::string key = std::to_string(i);
    if (Table::Slot* slot = t.find_or_add(key)) {
      EXPECT_TRUE(owners.emplace(slot->uid, key).second);
      EXPECT_EQ(slot->row.n, 0u);
      ++slot->row.n;
    }
  }
  EXPECT_GT(owners.size(), 1u);
  EXPECT_EQ(t.size(), 1u);
}

TEST(BoundedTable, HugeKeysAreLeftOut) {
  Table t(10);
  EXPECT_EQ(t.find_or_add(std::string(max_key + 1, 'x')), nullptr);
  EXPECT_NE(t.find_or_add(std::string(max_key, 'x')), nullptr);
  EXPECT_EQ(t.copy().left_out, 0u) << "there is room";
  EXPECT_EQ(t.copy().too_long, 1u);
  Table other(10);
  EXPECT_EQ(other.find_or_add(std::string(max_key + 2, 'x'), 3), nullptr);
  Rows<Count> merged = t.take();
  merge_rows(merged, other.take(), 10);
  EXPECT_EQ(merged.too_long, 4u);
}

TEST(TopicFinder, TellsApartWhatDiffersInOneByte) {
  for (const std::size_t limit : {5, 1000}) {  // rows that go to other topics, and rows that stay
    TopicTable table(limit);
    TopicFinder finder;
    for (std::size_t round = 0; round < 2 * 25; ++round) {
      for (std::size_t size = round % 25, at = 0; at <= size; ++at) {
        std::string name(size, 'a');
        if (at < size) name[at] = 'b';
        const auto* const id = size == 16 ? reinterpret_cast<const std::uint8_t*>(name.data()) : nullptr;
        for (const TopicRef& t : {TopicRef{name}, TopicRef{name, id}}) {
          const TopicTable::Slot* const slot = finder.find(table, t);
          ASSERT_TRUE(slot ? same_topic(slot->row.topic, t) : limit == 5) << name;
        }
      }
    }
  }
}

}  // namespace
}  // namespace kparse::analysis::report
