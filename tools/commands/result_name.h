// SPDX-License-Identifier: MIT
// extract and decrypt take the name of their result as the last argument.
#pragma once

#include <string>

#include "commands/options.h"

namespace kparse::cli {

/// Moves the last of `options.captures` to `options.output_file`. Returns what is wrong, or "": an existing capture is
/// replaced this way only if kparse wrote it, because `kparse extract *.pcap` would otherwise destroy an input.
[[nodiscard]] std::string take_result_name(CommonOptions& options);

}  // namespace kparse::cli
