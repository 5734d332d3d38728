// SPDX-License-Identifier: MIT
// Bounds the memory that the incomplete frames of many connections take together.
#pragma once

#include <cstddef>
#include <cstdint>
#include <unordered_map>

namespace kparse::frame {
class MessageSplitter;
}

namespace kparse::detail {

/// When it is spent, the largest frames keep only their first bytes. They are still reported at their last byte, as if
/// the snapshot length had truncated them. It must outlive the splitters. Not thread-safe.
class FrameBudget {
 public:
  /// Smaller buffers do not count.
  static constexpr std::size_t least_bytes = 4096;

  explicit FrameBudget(std::uint64_t bytes) noexcept : limit_(bytes), next_count_(bytes) {}

  /// After the buffer of `splitter` has grown. It may shorten the buffer of any splitter.
  void charge(frame::MessageSplitter& splitter);
  void forget(frame::MessageSplitter& splitter) noexcept;
  /// For the bytes of connections that are not yet known to be Kafka, which have a limit of the same size.
  void recount_undecided(std::size_t before, std::size_t now) noexcept { undecided_ += now - before; }
  [[nodiscard]] bool has_room_for_undecided() const noexcept { return undecided_ <= limit_; }
  [[nodiscard]] std::uint64_t dropped_bodies() const noexcept { return dropped_bodies_; }

 private:
  void make_room();

  const std::uint64_t limit_;
  std::uint64_t next_count_;  ///< make_room() runs when `used_` exceeds this.
  /// A splitter does not report when it frees its buffer, so this is an upper bound until make_room() counts again.
  std::uint64_t used_ = 0;
  std::uint64_t dropped_bodies_ = 0, charges_ = 0, undecided_ = 0;
  std::unordered_map<frame::MessageSplitter*, std::uint64_t>
      holders_;  ///< With a number that makes the order repeatable.
};

}  // namespace kparse::detail
