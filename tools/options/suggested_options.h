// SPDX-License-Identifier: MIT
// The options of this run that a suggested command must repeat to read the same traffic in the same way.
#pragma once

#include <string>
#include <vector>

#include "options/command.h"

namespace kparse::cli {

/// The given options of `typed` that `suggested` takes too, as words without quotes. See Option::Repeat.
[[nodiscard]] std::vector<std::string> options_to_repeat(const OptionTable& typed, Command& suggested);

/// The captures as they were typed, with "-" for those that cannot be read again. Empty if the table has none.
[[nodiscard]] std::vector<std::string> captures_to_repeat(const OptionTable& typed);

}  // namespace kparse::cli
