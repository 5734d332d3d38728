// SPDX-License-Identifier: MIT
// Every table of the analysis is bounded, and reports what its limit cost.
#pragma once

#include <cstdint>
#include <string>

namespace kparse::analysis {

/// In bytes. Constants such as Row::max_rows are the limits under this budget. See PipelineOptions::memory_budget.
inline constexpr std::uint64_t default_memory_budget = std::uint64_t{1} << 30;

struct TableLimit {
  enum class Why : std::uint8_t {
    rows,       ///< The table had `limit` rows, and `left_out` events found no row.
    long_key,   ///< `left_out` events had a name of more than `limit` bytes.
    cut,        ///< `left_out` names were truncated to `limit` bytes.
    list,       ///< `left_out` lists were truncated to `limit` entries.
    forgotten,  ///< `left_out` connections may repeat ones that were no longer among the last `limit` closed ones.
    holes,      ///< `left_out` waits for a missing segment ended because `limit` bytes were held behind it.
  };
  std::string name;
  std::uint64_t limit = 0;
  std::uint64_t left_out = 0;  ///< 0: the limit was not reached.
  Why why = Why::rows;
};

}  // namespace kparse::analysis
