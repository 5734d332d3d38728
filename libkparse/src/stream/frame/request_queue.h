// SPDX-License-Identifier: MIT
// How long a request waited behind the earlier ones of its connection, which a broker handles one at a time.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <utility>

#include "kparse/connection.h"

namespace kparse::frame {

/// It works before any filter, so the requests that a filter hides still count.
class RequestQueue {
 public:
  /// Sets Response::queued_ns and Response::queued_behind. Call it for every response, in order.
  [[gnu::always_inline]] void add(Response& r) noexcept {
    const std::int64_t sent_ns = r.request_completed.time_ns, free_ns = turns_[0].end_ns;
    const bool waited = sent_ns < free_ns && r.timed();
    r.queued_ns = waited ? std::min(free_ns - sent_ns, r.latency_ns) : 0;
    r.queued_behind = waited && r.serial > serial_ ? longest_since(sent_ns) : unknown;
    const std::int16_t key = r.frame.timed() ? r.api_key : unknown;
    if (key != turns_[0].key) std::shift_right(turns_.begin(), turns_.end(), 1);
    turns_[0] = {std::max(free_ns, r.frame.completed.time_ns), key};
    serial_ = r.serial;
  }

 private:
  static constexpr std::int16_t unknown = -1;
  /// A client has only a few APIs in flight on one connection. A wait that spans more changes of API has no known API.
  static constexpr std::size_t max_turns = 8;

  /// Consecutive responses of one API.
  struct Turn {
    std::int64_t end_ns = INT64_MIN;
    std::int16_t key = unknown;
  };

  /// The API whose turns took the most time since then.
  [[nodiscard]] std::int16_t longest_since(std::int64_t sent_ns) const noexcept {
    if (turns_[1].end_ns <= sent_ns || turns_[0].key == unknown) return turns_[0].key;
    if (turns_.back().end_ns > sent_ns) return unknown;
    std::pair<std::int64_t, std::int16_t> longest{0, unknown};
    for (std::size_t i = 0; turns_[i].end_ns > sent_ns; ++i) {
      std::int64_t sum_ns = 0;
      for (std::size_t j = i; turns_[j].end_ns > sent_ns; ++j)
        if (turns_[j].key == turns_[i].key) sum_ns += turns_[j].end_ns - std::max(turns_[j + 1].end_ns, sent_ns);
      longest = std::max(longest, {sum_ns, turns_[i].key});
    }
    return longest.second;
  }

  std::uint64_t serial_ = 0;             ///< Of the request that the newest response is for.
  std::array<Turn, max_turns> turns_{};  ///< The newest first.
};

}  // namespace kparse::frame
