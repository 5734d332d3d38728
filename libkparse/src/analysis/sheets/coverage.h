// SPDX-License-Identifier: MIT
// How much of a capture was seen, in one word for a table's rows.
#pragma once

#include <string>
#include <string_view>

#include "kparse/analysis/summary.h"

namespace kparse::analysis::sheets {

struct Coverage {
  std::string_view name;
  std::string doubt = {};  ///< Why finding nothing proves nothing. Empty if enough was seen.
};

/// `limited`: a table of the analysis was full.
[[nodiscard]] Coverage coverage_of(const Summary& summary, bool limited);

/// incidents::blind_spot(), except for a selection by options: that is the user's own choice, unlike one that someone
/// has made in the file.
[[nodiscard]] std::string unintended_blind_spot(const Summary& summary);

}  // namespace kparse::analysis::sheets
