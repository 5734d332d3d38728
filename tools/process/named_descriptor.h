// SPDX-License-Identifier: MIT
// File names that stand for a descriptor of this process.
#pragma once

#include <optional>
#include <string>

namespace kparse::cli {

/// The number behind /dev/stdout, /dev/stderr, /dev/fd/N, /proc/self/fd/N or a link to one of them. It need not be
/// open. Opening such a name again would lose the position and the append mode that the caller has set.
[[nodiscard]] std::optional<int> named_descriptor(const std::string& name);

/// Whether the process was started with this descriptor open for writing. If not, errno is EBADF.
[[nodiscard]] bool is_inherited_for_writing(int descriptor) noexcept;

}  // namespace kparse::cli
