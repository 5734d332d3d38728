// SPDX-License-Identifier: MIT
#pragma once

#include "options/command.h"

namespace kparse::cli {

/// False if no input could be read and the output is text: an empty report would only distract from the error.
[[nodiscard]] inline bool has_result(const Context& context, const Summary& summary) {
  return context.options.format != Format::text || !read_nothing(summary.run);
}

/// The text of a report has these sentences itself, and TableOption warns of them for CSV.
inline void warn_of_unmatched(Context& context, const Summary& summary) {
  if (context.options.format == Format::text || context.options.format == Format::csv) return;
  for (const std::string& sentence : summary.run.unmatched) context.diagnostics.warning("", sentence);
}

}  // namespace kparse::cli
