// SPDX-License-Identifier: MIT
// The rule for the exit status, which is the same for all commands.
#pragma once

#include <initializer_list>
#include <string>
#include <string_view>

#include "options/command.h"

namespace kparse::cli {

struct Check {
  std::string_view option = "--fail-on";
  bool failed = false;
  std::string doubt = {};  ///< Why finding nothing would prove nothing, or "".
  std::string file = {};   ///< With --separate, the capture that was checked.
};

/// Adds what only the command knows about the end of a reading or a merge. Call it before the result is shown.
void note_ending(const Context& context, RunStats& run);

/// The status of a run whose parts had these. A failure that was found outweighs an input that was not read and a check
/// that saw too little, and those outweigh success. Wrong usage, and the status of the proxy's client, outweigh all.
[[nodiscard]] int overall_status(std::initializer_list<int> statuses) noexcept;

/// Adds a check's result to `status`, which is that of reading its input. If a doubt alone decides, it prints that,
/// also with --quiet.
[[nodiscard]] int check_status(Context& context, const Check& check, int status);

/// status_input if any capture so far could not be read to its end.
[[nodiscard]] int status_of_readings(const Diagnostics& diagnostics) noexcept;

}  // namespace kparse::cli
