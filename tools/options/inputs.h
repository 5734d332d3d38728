// SPDX-License-Identifier: MIT
// From the names and times on the command line to what the library reads.
#pragma once

#include "options/options.h"

namespace kparse::cli {

class Command;
class Diagnostics;

struct PreparedInputs {
  int status = 0;        ///< An ExitStatus. Errors have been printed.
  bool readable = true;  ///< Something is left to read, even if `status` is an error.
};

/// Expands directories and archives, and turns --from and --to into absolute times. If the command reads twice or a
/// time depends on the capture, pipes are first read into memory. `command` may be null.
[[nodiscard]] PreparedInputs prepare_inputs(CommonOptions& options, const Command* command, Diagnostics& diagnostics);

/// The options for one of the prepared captures, from whose own start, end and day --from and --to then count.
[[nodiscard]] CommonOptions for_one_capture(CommonOptions options, const std::string& name);

}  // namespace kparse::cli
