// SPDX-License-Identifier: MIT
#pragma once

#include <string>
#include <string_view>

#include "analysis/render/text.h"

namespace kparse::analysis {

/// Like printable(), but writes tabs and line ends as \t, \n and \r.
[[nodiscard]] inline std::string with_short_escapes(std::string_view text) {
  if (printable_ascii_prefix(text) == text.size()) return std::string(text);
  std::string out;
  for (std::size_t at = 0; (at = text.find_first_of("\t\n\r")) != std::string_view::npos; text.remove_prefix(at + 1)) {
    append_printable(out, text.substr(0, at));
    out += text[at] == '\t' ? "\\t" : text[at] == '\n' ? "\\n" : "\\r";
  }
  append_printable(out, text);
  return out;
}

}  // namespace kparse::analysis
