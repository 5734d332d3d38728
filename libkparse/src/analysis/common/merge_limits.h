// SPDX-License-Identifier: MIT
// Adds up what the same tables left out in two runs.
#pragma once

#include <algorithm>
#include <vector>

#include "kparse/analysis/table_limit.h"

namespace kparse::analysis {

inline void merge_limits(std::vector<TableLimit>& to, const std::vector<TableLimit>& from) {
  for (const TableLimit& limit : from) {
    if (limit.left_out == 0) continue;
    if (const auto same = std::ranges::find(to, limit.name, &TableLimit::name); same != to.end()) {
      same->left_out += limit.left_out;
    } else {
      to.push_back(limit);
    }
  }
}

}  // namespace kparse::analysis
