// SPDX-License-Identifier: MIT
// GNU habits that CLI11 doesn't have: long options may be shortened, and a mistyped one is answered with the nearest.
#pragma once

#include <string>
#include <vector>

namespace kparse::cli {

struct OptionName {
  std::string name;  ///< With its dashes.
  bool takes_value;
  std::string values = {};  ///< As in the help: "N" or "text|json".
  bool listed = true;  ///< See Option::listed.
};

/// Writes shortened long options in `args` (those of a command, without program and command name) in full.
/// Returns "" or what is wrong with an option.
[[nodiscard]] std::string expand_options(const std::vector<OptionName>& options, std::vector<std::string>& args);

}  // namespace kparse::cli
