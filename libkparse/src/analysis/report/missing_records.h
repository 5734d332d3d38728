// SPDX-License-Identifier: MIT
// The `kparse records` commands that list what `kparse headers --require` has found.
#pragma once

#include <string>
#include <vector>

#include "analysis/report/headers/header_use.h"

namespace kparse::analysis::report {

struct MissingRecords {
  std::string introduction;  ///< Ends in a colon.
  /// Their words, quoted for a shell and printable. Each kind of copy gets its own if one cannot select them all.
  std::vector<std::vector<std::string>> commands;
};

/// `required` must have lacks. The commands repeat RenderOptions::selection and capture_words.
[[nodiscard]] MissingRecords missing_records(const Report& report, const RequiredHeader& required,
                                             const RenderOptions& options);

}  // namespace kparse::analysis::report
