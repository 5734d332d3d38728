// SPDX-License-Identifier: MIT
// The size of the user's terminal.
#pragma once

#include <cstddef>

namespace kparse::cli {

struct TerminalSize {
  std::size_t columns = 0, rows = 0;
};

/// Zeros if `fd` is not a terminal. The environment variable COLUMNS overrides a terminal's width.
[[nodiscard]] TerminalSize terminal_size(int fd) noexcept;

}  // namespace kparse::cli
