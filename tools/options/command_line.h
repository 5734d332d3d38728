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

/// Calls the setters of `table`. `words` are those after the command's name.
[[nodiscard]] ParsedLine parse_command_line(OptionTable& table, std::vector<std::string> words);

/// The same for C and Python, which refuse abbreviations, arguments, and options that are not Option::for_bindings.
/// Returns what is wrong, or "".
[[nodiscard]] std::string parse_binding_options(OptionTable& table, const std::vector<std::string>& words);

}  // namespace kparse::cli
