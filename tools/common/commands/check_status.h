// SPDX-License-Identifier: MIT
// The exit status under --fail-on and --fail-on-incident.
#pragma once

#include <string>
#include <string_view>

#include "common/options/command.h"

namespace kparse::cli {

struct Check {
  std::string_view option = "--fail-on";
  std::string_view failure = {};  ///< What reached the threshold, such as "a finding". Empty if nothing did.
  std::string doubt = {};         ///< Why finding nothing would prove nothing, or "".
};

/// `status` is that of reading the input. A check that is in doubt gives status_input, and prints why, also with
/// --quiet.
[[nodiscard]] int check_status(Context& context, const Check& check, int status);
/// For a check of traffic, which is also in doubt if it read no request, dropped packets or did not finish a file.
[[nodiscard]] int check_status(Context& context, Check check, const RunStats& run, int status);

/// Says so if `status`, which is final, hides a failed check.
void mention_hidden_failure(const Context& context, int status);

}  // namespace kparse::cli
