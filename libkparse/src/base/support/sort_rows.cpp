// SPDX-License-Identifier: MIT

#include <algorithm>
#include <numeric>

#include "base/support/sort_rows.h"

namespace kparse {

void sort_positions(std::size_t count, void* context, bool (*less)(void*, std::size_t, std::size_t),
                    void (*swap)(void*, std::size_t, std::size_t)) {
  if (count < 2) return;
  std::vector<std::size_t> source(count);
  std::iota(source.begin(), source.end(), 0);
  std::stable_sort(source.begin(), source.end(), [=](std::size_t a, std::size_t b) { return less(context, a, b); });
  // Follows each cycle of the permutation. A position that has its item becomes its own source.
  for (std::size_t start = 0; start < count; ++start) {
    std::size_t at = start;
    for (; source[at] != start; at = std::exchange(source[at], at)) swap(context, at, source[at]);
    source[at] = at;
  }
}

}  // namespace kparse
