// SPDX-License-Identifier: MIT
// Keeps outputs from destroying files. It takes the inputs and outputs of a run from the option table.
#pragma once

#include <string>

#include "options/option_table.h"

namespace kparse::cli {

/// Why an output must not be written, beginning with its name, or "". No output may replace an input or another
/// output, a write-protected file, a private key, a key store or a key log, nor a capture, saved summary or log segment
/// with another kind of file. It consumes nothing of a pipe.
/// Only --write-baseline may replace the baseline that the run reads. Archives and unreadable files are protected too,
/// and so is a write-protected file when the user is root. Files are recognised by content, even if compressed.
[[nodiscard]] std::string check_outputs(const OptionTable& table);

/// The paths in `folder` whose names match a shell pattern. Empty if it is no folder.
[[nodiscard]] Paths existing_files(const std::string& folder, const char* pattern);
/// `names`, and the files or the captures in those that are folders.
[[nodiscard]] Paths with_files_inside(const Paths& names);
[[nodiscard]] Paths with_captures_inside(const Paths& names);

}  // namespace kparse::cli
