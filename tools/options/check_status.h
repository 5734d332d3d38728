// SPDX-License-Identifier: MIT
// The exit status under --fail-on and --fail-on-incident.
#pragma once

#include <string>
#include <string_view>

#include "options/command.h"

namespace kparse::cli {

struct Check {
  std::string_view option = "--fail-on";
  std::string_view failure = {};  ///< What reached the threshold, such as "a finding". Empty if nothing did.
  std::string doubt = {};         ///< Why finding nothing would prove nothing, or "".
  std::string file = {};          ///< With --separate, the capture that was checked.
};

/// Adds what only the command knows about the end of a reading or a merge. Call it before the result is shown.
void note_ending(const Context& context, RunStats& run);

/// `status` is that of reading the input. A check that is in doubt gives status_input, and prints why, also with
/// --quiet.
[[nodiscard]] int check_status(Context& context, const Check& check, int status);

/// Says so if `status`, which is final, hides a failed check.
void mention_hidden_failure(const Context& context, int status);

}  // namespace kparse::cli
