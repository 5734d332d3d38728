// SPDX-License-Identifier: MIT
// What `kparse --version` prints: the version, the optional features, and the libraries that it was built with.
#pragma once

#include <string>

namespace kparse::cli {

/// The first line is "kparse VERSION".
[[nodiscard]] std::string version_text();
[[nodiscard]] std::string version_json();

}  // namespace kparse::cli
