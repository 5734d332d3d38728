// SPDX-License-Identifier: MIT
// Formatted text into an Output, whose public header cannot depend on fmt.
#pragma once

#include <utility>

#include <fmt/format.h>

#include "kparse/analysis/output.h"

namespace kparse::analysis {

template <class... Arguments>
void print_to(Output& out, fmt::format_string<Arguments...> format, Arguments&&... arguments) {
  fmt::memory_buffer text;
  fmt::format_to(fmt::appender(text), format, std::forward<Arguments>(arguments)...);
  out.write({text.data(), text.size()});
}

}  // namespace kparse::analysis
