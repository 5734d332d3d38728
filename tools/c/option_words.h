// SPDX-License-Identifier: MIT
// Parses the option words of a C or Python call.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "commands/option_table.h"

namespace kparse::c {

/// Calls the setters of `table`. Returns "", or what is wrong in the words of the command line. Unlike the command, it
/// refuses abbreviations, arguments, and options that are not Option::for_bindings. `command` may be empty.
[[nodiscard]] std::string parse_option_words(cli::OptionTable& table, std::string_view command,
                                             const std::vector<std::string>& words);

}  // namespace kparse::c
