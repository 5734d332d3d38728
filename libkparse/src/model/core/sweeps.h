// SPDX-License-Identifier: MIT
// Bounds the time for events that concern every entry of a list, such as all groups that read a partition.
#pragma once

#include <algorithm>
#include <cstddef>
#include <string_view>

#include "model/core/model.h"

namespace kparse::model {

/// After a sweep over a very long list, the next ones are left out, so that the time for each event stays constant.
class Sweeps {
 public:
  /// What one list still has to make up for, in entries.
  using Debt = std::size_t;

  /// See Model::add_limit() for `name`.
  Sweeps(Model& model, std::string_view name) { model.add_limit(name, quota_); }
  Sweeps(const Sweeps&) = delete;
  Sweeps& operator=(const Sweeps&) = delete;

  /// Calls `sweep()`, which returns how many entries it has visited, unless it is left out this time.
  template <class F>
  void run(Debt& debt, const F& sweep) {
    if (debt > 0) [[unlikely]] {
      debt -= std::min(debt, entries_for_each_event);
      return quota_.leave_out(1);
    }
    if (const std::size_t visited = sweep(); visited > quota_.limit()) debt = visited;
  }
  [[nodiscard]] bool any_left_out() const noexcept { return quota_.left_out() > 0; }

 private:
  static constexpr std::size_t entries_for_each_event = 16;

  Quota quota_{1'000};
};

}  // namespace kparse::model
