// SPDX-License-Identifier: MIT
// The parser of options, for the command and for the C interface.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "options/option_table.h"

namespace kparse::cli {

struct ParsedLine {
  std::string error = {};  ///< What is wrong, in one line, or "".
  bool wants_help = false;
};

/// Calls the setters of `table`. `words` are those after the name of `command`.
[[nodiscard]] ParsedLine parse_command_line(OptionTable& table, std::string_view command,
                                            std::vector<std::string> words);

/// The same for C and Python, which refuse abbreviations, arguments, and options that are not Option::for_bindings.
/// Returns what is wrong, or "". `command` may be empty.
[[nodiscard]] std::string parse_binding_options(OptionTable& table, std::string_view command,
                                                const std::vector<std::string>& words);

}  // namespace kparse::cli
