// SPDX-License-Identifier: MIT
#include "process/color.h"

#include <cstdlib>
#include <string_view>

namespace kparse::cli {

bool wants_color(When color, bool terminal) noexcept {
  const char* no_color = std::getenv("NO_COLOR");
  const char* term = std::getenv("TERM");
  const bool refused =
      (no_color != nullptr && *no_color != '\0') || (term != nullptr && std::string_view(term) == "dumb");
  return color == When::always || (color == When::automatic && terminal && !refused);
}

}  // namespace kparse::cli
