// SPDX-License-Identifier: MIT

#include <algorithm>
#include <random>

#include <gtest/gtest.h>

#include "base/support/sort_rows.h"

TEST(SortRows, GivesTheOrderOfStableSort) {
  using KeyedRow = std::pair<unsigned, std::string>;
  for (unsigned size = 0; size < 100; ++size) {
    std::mt19937 random(size);
    std::vector<KeyedRow> rows(size);
    for (unsigned i = 0; i < size; ++i) rows[i] = {random() % 7, std::to_string(i)};
    std::vector<KeyedRow> expected = rows;
    std::ranges::stable_sort(expected, std::greater(), &KeyedRow::first);
    kparse::sort_rows(rows, std::greater(), &KeyedRow::first);
    ASSERT_EQ(rows, expected);
  }
}
