// SPDX-License-Identifier: MIT
#pragma once

#include <cstdint>

namespace kparse::platform {

/// About how many bytes the process can use without swapping or exceeding a limit. 0 if that is unknown.
[[nodiscard]] std::uint64_t available_memory();

/// How many files the process may have open at once, with those that it has.
[[nodiscard]] std::uint64_t open_file_limit() noexcept;

}  // namespace kparse::platform
