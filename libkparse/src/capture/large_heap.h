// SPDX-License-Identifier: MIT
// With pages of 4 KiB, the first touch of a buffer costs more than filling it many times; and what is kept of thousands
// of interleaved connections lies all over the heap, where finding it costs more than using it.
#pragma once

#include <cstddef>
#include <cstdint>

namespace kparse::capture {

// It is worth it from either on.
inline constexpr std::uint64_t large_heap_from_bytes = 16u << 20;
inline constexpr std::size_t large_heap_from_connections = 64;

enum class HeapFor : std::uint8_t { buffers, connections };

/// Asks for large pages (MADV_HUGEPAGE) for the next megabytes of the heap. Call it again now and then, for what it has
/// grown by: that costs nothing unless it has. Nothing happens where the system has none, address space is limited, or
/// the C library isn't glibc. For one thread at a time.
void use_large_heap(HeapFor) noexcept;

/// One heap for all. They allocate mostly in their turns, one at a time; with a heap each, as glibc has it, what one has
/// freed is of no use to the next.
void prepare_heap_for_threads() noexcept;

}  // namespace kparse::capture
