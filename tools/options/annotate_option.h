// SPDX-License-Identifier: MIT
// --annotate of the commands that print the messages of a connection.
#pragma once

#include <string>

#include "options/option_kinds.h"
#include "options/options.h"

namespace kparse::cli {

inline void add_annotate_option(OptionTable& table, bool& annotate) {
  add_flag(table, "--annotate,-x", annotate, "Show each field beside its bytes").command_line_only();
}

/// Why --annotate cannot be used with this format, or "".
[[nodiscard]] inline std::string conflict_with_annotate(Format format) {
  return format == Format::text ? ""
                                : "--annotate prints only text: leave out --format " + std::string(name_of(format));
}

}  // namespace kparse::cli
