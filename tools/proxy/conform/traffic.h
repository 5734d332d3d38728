// SPDX-License-Identifier: MIT
// Reads the recording of a scenario.
#pragma once

#include <optional>
#include <string>

#include "proxy/conform/judge.h"

namespace kparse::conform {

/// `count` is the number of records. Returns nothing if the file cannot be read.
[[nodiscard]] std::optional<Traffic> read_traffic(const std::string& recording, std::size_t count);

}  // namespace kparse::conform
