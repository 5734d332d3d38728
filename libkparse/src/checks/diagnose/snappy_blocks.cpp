// SPDX-License-Identifier: MIT
#include "checks/diagnose/snappy_blocks.h"

#include <algorithm>

#include "checks/diagnose/layout.h"
#include "checks/diagnose/snappy_elements.h"
#include "kparse/varint.h"

namespace kparse::diagnose {
namespace {

/// The most bytes before the first block, and between two blocks.
constexpr std::size_t longest_head = 80, longest_gap = 40;
/// This also bounds the memory of a sequence.
constexpr std::uint64_t steps_of_block = 16;

bool spend(std::uint64_t& steps, std::uint64_t cost) noexcept {
  steps -= std::min(steps, cost);
  return steps > 0;
}

/// Adds the literal or copy at the end of `block` to it. Returns false if there is no valid one.
bool add_element(Bytes bytes, SnappyBlock& block) noexcept {
  if (block.end == bytes.size()) return false;
  const SnappyElement element = snappy_element(bytes.subspan(block.end));
  if (!element.is_possible(bytes.size() - block.end, block.uncompressed)) return false;
  block.end += static_cast<std::size_t>(element.size());
  block.uncompressed += static_cast<std::size_t>(element.length);
  block.copies += element.is_literal ? 0 : 1;
  return true;
}

/// Adds elements until the block has produced `wanted` bytes or the bytes end.
bool add_elements(Bytes bytes, SnappyBlock& block, std::uint64_t wanted, std::uint64_t& steps) noexcept {
  constexpr std::size_t elements_of_step = 4;
  for (std::size_t count = 0; block.uncompressed < wanted && block.end < bytes.size(); ++count)
    if ((count % elements_of_step == 0 && !spend(steps, 1)) || !add_element(bytes, block)) return false;
  return true;
}

class BlockFinder {
 public:
  BlockFinder(Bytes payload, std::uint64_t& steps) noexcept : payload_(payload), steps_(steps) {}

  std::optional<SnappyBlock> at(std::size_t start) noexcept {
    if (start >= payload_.size()) return std::nullopt;
    std::uint32_t declared = 0;
    const std::uint8_t* const elements = read_uvarint(&payload_[start], payload_.data() + payload_.size(), declared);
    if (elements == nullptr || declared == 0 || declared > decompress_limits.max_out) return std::nullopt;
    SnappyBlock block{start, static_cast<std::size_t>(elements - payload_.data())};
    if (!add_elements(payload_, block, declared, steps_) || block.uncompressed != declared) return std::nullopt;
    return block;
  }

  /// Any zero byte is an empty block, so it counts as one only after an int32 length of 1.
  std::optional<SnappyBlock> after_gap(std::size_t end, std::size_t gap) noexcept {
    if (gap == 4 && payload_.size() - end > gap && payload_[end + gap] == 0) {
      const Bytes length = payload_.subspan(end, gap);
      if (load_be<std::uint32_t>(length.data()) == 1 || little_endian(length) == 1)
        return SnappyBlock{end + gap, end + gap + 1};
    }
    return at(end + gap);
  }

  /// For gaps of different sizes: the nearest block, unless a larger one begins before it has ended.
  std::optional<SnappyBlock> after_any_gap(std::size_t end) noexcept {
    std::optional<SnappyBlock> best;
    for (std::size_t start = end; start <= end + longest_gap && (!best || start < best->end); ++start)
      if (const auto block = at(start); block && (!best || block->size() > best->size())) best = block;
    return best;
  }

  /// `next(end)` gives the block after the one that ends there.
  template <class F>
  SnappyBlocks sequence(const SnappyBlock& first, const F& next) {
    SnappyBlocks blocks = {first};
    for (auto block = next(first.end); block && spend(steps_, steps_of_block); block = next(block->end))
      blocks.push_back(*block);
    return blocks;
  }

 private:
  Bytes payload_;
  std::uint64_t& steps_;
};

}  // namespace

void each_block_sequence(Bytes payload, std::uint64_t& steps, const std::function<void(const SnappyBlocks&)>& use) {
  BlockFinder finder(payload, steps);
  const auto offer = [&](const SnappyBlocks& blocks, std::size_t fewest) {
    const std::size_t trailer = payload.size() - blocks.back().end;  // It may be searched for padding.
    if (blocks.size() >= fewest && spend(steps, steps_of_block * blocks.size() + trailer / 256)) use(blocks);
  };
  for (std::size_t head = 0; head <= longest_head; ++head) {
    const std::optional<SnappyBlock> first = finder.at(head);
    if (!first) continue;
    offer({*first}, 1);
    for (std::size_t gap = 0; gap <= longest_gap; ++gap)
      offer(finder.sequence(*first, [&](std::size_t end) { return finder.after_gap(end, gap); }), 2);
    offer(finder.sequence(*first, [&](std::size_t end) { return finder.after_any_gap(end); }), 2);
  }
}

std::optional<std::size_t> size_produced_by(Bytes elements, std::uint64_t& steps) noexcept {
  SnappyBlock block;
  if (!add_elements(elements, block, decompress_limits.max_out, steps) || block.end != elements.size())
    return std::nullopt;
  return block.uncompressed;
}

}  // namespace kparse::diagnose
