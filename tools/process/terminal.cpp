// SPDX-License-Identifier: MIT
#include "process/terminal.h"

#include <sys/ioctl.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>

namespace kparse::cli {

TerminalSize terminal_size(int fd) noexcept {
  if (isatty(fd) == 0) return {};
  TerminalSize size{80, 24};  // Serial lines and some containers report no size.
  winsize window{};
  if (ioctl(fd, TIOCGWINSZ, &window) == 0 && window.ws_col > 0 && window.ws_row > 0)
    size = {window.ws_col, window.ws_row};
  if (const char* const columns = std::getenv("COLUMNS"))
    if (const long wanted = std::strtol(columns, nullptr, 10); wanted > 0)
      size.columns = static_cast<std::size_t>(std::min(wanted, 10'000L));
  return size;
}

}  // namespace kparse::cli
