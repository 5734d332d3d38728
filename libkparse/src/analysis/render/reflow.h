// SPDX-License-Identifier: MIT
// Line breaking for a terminal of a known width.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace kparse::analysis {

inline constexpr std::size_t text_width = 110;  ///< The longest line of a paragraph.

/// Breaks printable text, which may be painted, at spaces. The first line has `first_width` columns and the others
/// have `width`. There is always at least one line, and each line closes its own colours.
///
/// A number stays with the word after it, an option with its value, and a command on one line. A command that is longer
/// than a line is continued with a backslash, as in a shell. A word that is longer than a line is not broken.
[[nodiscard]] std::vector<std::string> reflow(std::string_view text, std::size_t first_width, std::size_t width);

/// The width of the widest part of `text` that reflow() keeps together.
[[nodiscard]] std::size_t widest_phrase(std::string_view text);

/// `text` after `lead`, with further lines indented by `indent`, in lines of `width` columns. A line with a long word
/// is indented less if it then fits. Ends in a line feed.
[[nodiscard]] std::string hanging(std::string_view lead, std::string_view text, std::size_t indent, std::size_t width);

}  // namespace kparse::analysis
