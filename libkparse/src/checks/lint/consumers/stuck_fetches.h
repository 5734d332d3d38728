// SPDX-License-Identifier: MIT
// The measurements behind KP-FETCH-STUCK, for Linter::stuck_fetches() and `report --details`.
#pragma once

#include <vector>

#include "kparse/lint.h"
#include "model/consumers/readers.h"

namespace kparse::lint {

class StuckFetches {
 public:
  static constexpr std::string_view rule = "KP-FETCH-STUCK", limit_name = "stuck partitions";

  /// Takes the rule's threshold from `options`.
  StuckFetches(model::Model& model, const LintOptions& options);
  StuckFetches(const StuckFetches&) = delete;
  StuckFetches& operator=(const StuckFetches&) = delete;

  [[nodiscard]] const std::vector<StuckFetch>& rows() const noexcept { return rows_; }
  [[nodiscard]] const Quota& quota() const noexcept { return quota_; }

 private:
  void on_repeated(const model::FetchRepeated& repeat);

  double min_times_;
  Quota quota_;
  std::vector<StuckFetch> rows_;
  model::PartitionMap<std::size_t> places_;  ///< By client: the place in `rows_`, plus one.
};

}  // namespace kparse::lint
