// SPDX-License-Identifier: MIT
#include "stream/frame/frame_budget.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "stream/frame/message_splitter.h"

namespace kparse::detail {

using frame::MessageSplitter;

void FrameBudget::charge(MessageSplitter& splitter) {
  holders_.try_emplace(&splitter, charges_++);
  used_ += splitter.buffer_.capacity() - std::exchange(splitter.charged_, splitter.buffer_.capacity());
  if (used_ > next_count_) make_room();
}

void FrameBudget::forget(MessageSplitter& splitter) noexcept {
  if (holders_.erase(&splitter) > 0) used_ -= std::exchange(splitter.charged_, least_bytes - 1) - (least_bytes - 1);
}

// It frees a quarter of the limit, so that it runs rarely.
void FrameBudget::make_room() {
  std::vector<std::pair<MessageSplitter*, std::uint64_t>> holders(holders_.begin(), holders_.end());
  std::ranges::sort(holders, {},
                    [](const auto& holder) { return std::pair(holder.first->buffer_.size(), holder.second); });
  const std::uint64_t room = limit_ - limit_ / 4, dropped_before = dropped_bodies_;
  for (const auto& [splitter, number] : holders) forget(*splitter);
  for (const auto& [splitter, number] : holders) {
    const std::size_t capacity = splitter->buffer_.capacity();
    if (capacity < least_bytes) continue;
    // One very large message among ordinary ones is no reason to lose it.
    const bool is_only_excess = splitter == holders.back().first && dropped_bodies_ == dropped_before;
    if (used_ + capacity <= (is_only_excess ? 2 * limit_ : room)) {
      holders_.emplace(splitter, number);
      used_ += capacity - std::exchange(splitter->charged_, capacity);
    } else if (splitter->drop_body()) {
      ++dropped_bodies_;
    }
  }
  next_count_ = std::max(limit_, used_ + limit_ / 4);
}

}  // namespace kparse::detail
