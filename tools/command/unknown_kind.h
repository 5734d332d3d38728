// SPDX-License-Identifier: MIT
#pragma once

#include <string>

namespace kparse::cli {

/// The message for a word that is no kind of event. It names the nearest one, or those that have replaced it.
[[nodiscard]] std::string unknown_kind(const std::string& word);

}  // namespace kparse::cli
