// SPDX-License-Identifier: MIT
// The verdict of report, lint, audit and headers. Every format and the exit status take it from here.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "analysis/common/describe.h"
#include "kparse/analysis/run_stats.h"

namespace kparse::analysis {

struct CheckResult {
  static constexpr std::string_view inconclusive = "inconclusive";

  std::string_view result;    ///< The worst that was found, the check's word for nothing, or `inconclusive`.
  std::string_view coverage;  ///< One word for how much was seen. check_result.cpp lists them.
  std::string doubt;          ///< Why finding nothing proves nothing, as printable text. Empty if enough was seen.
  std::optional<std::uint64_t> requests = {}, records = {};  ///< How many were judged.
  std::uint64_t unselected = 0;  ///< The incidents or findings that were left out because of the selection.
};

/// What a check has to say.
struct CheckOutcome {
  std::string_view found;    ///< The worst that it found, or "".
  std::string_view nothing;  ///< Its word for finding nothing.
  std::string doubt = {};    ///< Its own reason, beside those that hold for every check.
  bool limited = false;      ///< One of its tables was full.
  /// A reason that lies in the selection alone, and so leaves the counts right.
  std::string selection_doubt = {};
};

/// Every check builds its verdict here. Renderers and exit statuses use that verdict unchanged.
[[nodiscard]] CheckResult check_result(const RunStats& run, CheckOutcome outcome);

/// Names the first input that damage or a limit kept from being read to its end, or returns "".
[[nodiscard]] std::string unfinished_file(const RunStats& run);

/// Names the selection and how much was judged, as printable text. Empty without a selection.
[[nodiscard]] std::string selection_sentence(const CheckResult& check, const RunStats& run);
/// The member "verdict".
void describe(Fields& f, const CheckResult& check, const RunStats& run);

}  // namespace kparse::analysis
