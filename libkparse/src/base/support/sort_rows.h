// SPDX-License-Identifier: MIT
// A stable sort for the rows of results. std::stable_sort compiles to over 10 KB for each comparison, and results are
// sorted in dozens of ways, so all of them share one instance.
#pragma once

#include <cstddef>
#include <functional>
#include <utility>
#include <vector>

namespace kparse {

/// Sorts `count` items that are known only by their positions. It calls `swap` only after the last comparison.
void sort_positions(std::size_t count, void* context, bool (*less)(void*, std::size_t, std::size_t),
                    void (*swap)(void*, std::size_t, std::size_t));

/// Gives the order of std::ranges::stable_sort. Throws std::bad_alloc, and then leaves the rows as they were.
template <class Row, class Less = std::less<>, class Key = std::identity>
void sort_rows(std::vector<Row>& rows, Less less = {}, Key key = {}) {
  struct Context {
    Row* rows;
    Less& less;
    Key& key;
  } context{rows.data(), less, key};
  sort_positions(
      rows.size(), &context,
      [](void* erased, std::size_t a, std::size_t b) -> bool {
        const Context& c = *static_cast<Context*>(erased);
        return c.less(std::invoke(c.key, c.rows[a]), std::invoke(c.key, c.rows[b]));
      },
      [](void* erased, std::size_t a, std::size_t b) {
        Row* const all = static_cast<Context*>(erased)->rows;
        std::swap(all[a], all[b]);
      });
}

}  // namespace kparse
