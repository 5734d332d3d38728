// SPDX-License-Identifier: MIT
// Hints for unknown options and commands: those of kcat, tshark, tcpdump and Kafka's tools, and typing errors.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "options/arguments.h"

namespace kparse::cli {

/// The first of `names` of which `typed` is a typing error, or "". Case does not matter.
[[nodiscard]] std::string nearest(std::string_view typed, const std::vector<std::string>& names);

/// "; HINT" or "". `typed` has its dashes. The hint names only what is in `options`.
[[nodiscard]] std::string hint_for_option(std::string_view typed, const std::vector<OptionName>& options);
/// The same for a word that is none of `commands`.
[[nodiscard]] std::string hint_for_command(std::string_view typed, const std::vector<std::string>& commands);

}  // namespace kparse::cli
