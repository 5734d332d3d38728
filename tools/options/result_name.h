// SPDX-License-Identifier: MIT
// The name of the result. extract, decrypt and craft take it as the last argument.
#pragma once

#include <string>

#include "options/options.h"
#include "process/capture_origin.h"

namespace kparse::cli {

/// Why the last argument cannot be the result, or "". It may have been meant as an input, as in `kparse extract
/// *.pcap`, so it replaces only an empty file or an earlier result whose origin is `least` or a later one.
[[nodiscard]] std::string check_result_name(const std::string& name, CaptureOrigin least);

/// Moves the last of `options.captures` to `options.output_file`, and checks it. Returns what is wrong, or "".
[[nodiscard]] std::string take_result_name(CommonOptions& options, CaptureOrigin least = CaptureOrigin::extracted);

/// A hint if the name of the output suggests another format than it gets, or "". `formats` are those of the command.
[[nodiscard]] std::string format_hint(const CommonOptions& options, const std::vector<Format>& formats);

}  // namespace kparse::cli
