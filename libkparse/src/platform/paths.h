// SPDX-License-Identifier: MIT
// Paths as text. They are UTF-8 on Windows too, and no function here looks at a file.
//
// kparse does not use std::filesystem::path for this. On Windows, libstdc++ takes \\server\share for a folder of the
// current drive.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace kparse::platform {

#ifdef _WIN32
inline constexpr bool is_windows = true;
#else
inline constexpr bool is_windows = false;
#endif

/// The usual one comes first.
inline constexpr std::string_view separators = is_windows ? "\\/" : "/";

[[nodiscard]] constexpr bool is_separator(char c) noexcept { return separators.find(c) != std::string_view::npos; }

/// Such as "/", "C:", "C:\" or "\\server\share\". It is empty for a relative path.
[[nodiscard]] std::string_view root_of(std::string_view path) noexcept;
/// What follows the root and the last separator.
[[nodiscard]] std::string_view file_name(std::string_view path) noexcept;
/// Everything before file_name(), so that another name can be appended.
[[nodiscard]] std::string_view folder_prefix(std::string_view path) noexcept;
/// The same without separators at its end. A root is its own parent.
[[nodiscard]] std::string parent_of(std::string_view path);
/// With its dot. A name such as ".profile" has none.
[[nodiscard]] std::string_view extension(std::string_view path) noexcept;
/// The names after the root.
[[nodiscard]] std::vector<std::string_view> path_parts(std::string_view path);
/// `name` alone if it has a root. It uses the kind of separator that `folder` has.
[[nodiscard]] std::string join(std::string_view folder, std::string_view name);
/// Whether a word has a dot or a separator, which the name of a command or a format never has.
[[nodiscard]] bool looks_like_path(std::string_view word) noexcept;

}  // namespace kparse::platform
