// SPDX-License-Identifier: MIT
// Finds the raw snappy blocks of a payload without relying on its framing. A block delimits itself: it ends when it
// has produced the size that it declares. Source: Snappy's format_description.txt.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "kparse/bytes.h"

namespace kparse::diagnose {

struct SnappyBlock {
  std::size_t start = 0, end = 0;  ///< In the payload.
  std::size_t uncompressed = 0;
  std::size_t copies = 0;  ///< Its references to earlier output, which are seldom valid by chance.

  [[nodiscard]] std::size_t size() const noexcept { return end - start; }
};
using SnappyBlocks = std::vector<SnappyBlock>;

/// Calls `use` with each sequence of blocks that has only a few bytes before and between them. No sequence is empty.
/// A short block can occur by chance, so the caller must choose.
void each_block_sequence(Bytes payload, std::uint64_t& steps, const std::function<void(const SnappyBlocks&)>& use);

/// The size that these bytes produce, if they are exactly what follows the declared size in a block.
[[nodiscard]] std::optional<std::size_t> size_produced_by(Bytes elements, std::uint64_t& steps) noexcept;

}  // namespace kparse::diagnose
