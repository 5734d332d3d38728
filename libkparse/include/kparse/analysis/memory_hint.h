// SPDX-License-Identifier: MIT
// The library never changes the allocator's settings. It tells the program when doing so would help.
#pragma once

#include <cstdint>

namespace kparse::capture {

enum class MemoryHint : std::uint8_t {
  large_input,       ///< At least 16 MiB of captures are about to be read.
  many_connections,  ///< At least 64 connections are open. Repeated every 64 packets.
  threads,           ///< Threads may start. They take turns, and free what others allocated.
  many_freed,        ///< At least 8 MiB were freed in small blocks that will not be reused.
};

/// Called by one thread at a time.
using MemoryHook = void (*)(MemoryHint) noexcept;

}  // namespace kparse::capture
