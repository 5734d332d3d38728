// SPDX-License-Identifier: MIT
// Applies a MessageFilter and a count.
#pragma once

#include <functional>

#include "analysis/common/entry_limit.h"
#include "analysis/frames/frame_rows.h"

namespace kparse::analysis {

class MessageSelection {
 public:
  using PacketTest = std::function<bool(const ConversationInfo&, const Frame&)>;

  /// `in_packets` stands for MessageFilter::packets. `filter` and `limit` must outlive this object, and so
  /// must `chosen`, which says whether the filters of PipelineOptions select the current event. It may be null.
  MessageSelection(const MessageFilter& filter, PacketTest in_packets, EntryLimit& limit, const bool* chosen = nullptr)
      : filter_(filter), in_packets_(std::move(in_packets)), limit_(limit), chosen_(chosen) {}

  /// Counts the message if it is selected. `latency_ns` is negative if there is none.
  [[nodiscard]] bool admit(const ConversationInfo& connection, const Frame& frame, bool has_error = false,
                           std::int64_t latency_ns = -1) {
    if (!is_chosen()) return false;
    ++seen_;
    return (!filter_.errors || has_error) && (!filter_.slower_than_ns || latency_ns > *filter_.slower_than_ns) &&
           (filter_.packets.empty() || in_packets_(connection, frame)) && limit_.admit();
  }
  [[nodiscard]] bool filters() const noexcept {
    return filter_.errors || filter_.slower_than_ns || !filter_.packets.empty();
  }
  /// Lines about gaps and other protocols stand only in a complete listing.
  [[nodiscard]] bool shows_remarks() const noexcept { return !filters() && is_chosen() && limit_.wanted(); }
  [[nodiscard]] std::uint64_t seen() const noexcept { return seen_; }

 private:
  [[nodiscard]] bool is_chosen() const noexcept { return chosen_ == nullptr || *chosen_; }

  const MessageFilter& filter_;
  PacketTest in_packets_;
  EntryLimit& limit_;
  const bool* chosen_;
  std::uint64_t seen_ = 0;
};

}  // namespace kparse::analysis
