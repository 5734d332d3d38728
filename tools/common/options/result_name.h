// SPDX-License-Identifier: MIT
// The name of the result. extract and decrypt take it as the last argument.
#pragma once

#include <string>

#include "common/options/options.h"

namespace kparse::cli {

/// Moves the last of `options.captures` to `options.output_file`. Returns what is wrong, or "": an existing capture is
/// replaced this way only if kparse wrote it, because `kparse extract *.pcap` would otherwise destroy an input.
[[nodiscard]] std::string take_result_name(CommonOptions& options);

/// A hint if the name of the output suggests another format than it gets, or "". `formats` are those of the command.
[[nodiscard]] std::string format_hint(const CommonOptions& options, const std::vector<Format>& formats);

}  // namespace kparse::cli
