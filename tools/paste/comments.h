// SPDX-License-Identifier: MIT
// Removes the comments from bytes that were copied from source code or from a test fixture.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace kparse::cli {

// A function with the parameter `out` returns `text` itself, or a copy in `out`, which must be empty.

/// Removes the comments of C and Python from a text that has no string literals.
[[nodiscard]] std::string_view without_comments(std::string_view text, std::string& out);

/// Nothing unless the text consists of numbers and at least one comment. Comments may also start with ';' or "--".
[[nodiscard]] std::optional<std::string> commented_numbers(std::string_view text);

/// Removes each comment that follows a string of bytes on its line. Elsewhere its marker may be data, or part of a log.
[[nodiscard]] std::string_view without_comments_after_strings(std::string_view text, std::string& out);

}  // namespace kparse::cli
