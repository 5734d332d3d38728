// SPDX-License-Identifier: MIT
// From what a user names to the capture files in it.
#pragma once

#include <string>
#include <vector>

#include "kparse/analysis/options.h"
#include "kparse/analysis/status.h"

namespace kparse::analysis {

/// Replaces each directory by the captures directly in it, each archive with several captures by "ARCHIVE/MEMBER" for
/// each, and a name with wildcards that no file has by the files that match. All else stays, also what does not exist.
/// `options.diagnostics` gets a warning about files that are left out because they are not captures, and an error for
/// each name that is dropped; the result is then Failure::unreadable_input, and the other names can still be read.
Status expand_inputs(std::vector<std::string>& names, const PipelineOptions& options) noexcept;

}  // namespace kparse::analysis
