// SPDX-License-Identifier: MIT
// What the capture as a whole lacks. Connection has the same for one connection.
#pragma once

#include "model/network/connection.h"

namespace kparse::model {

struct Defects {
  /// A server that freezes may still send what it had begun for this long.
  static constexpr std::int64_t least_sign_of_life_ns = 1'000'000'000;

  FilteredPackets filtered;
  /// The newest second in which a Kafka connection lacked bytes. Saved summaries keep no finer time.
  std::int64_t missed_s = never_ns;
  std::int64_t dropped_s = never_ns;  ///< The same for whole packets, which excludes a snapshot length. Not saved.

  [[nodiscard]] static std::int64_t second_of(const Stamp& at) noexcept { return at.time_ns / 1'000'000'000; }
  /// Whether a message that the capture lacks, in whole or in part, may have outdated what was seen at this time.
  [[nodiscard]] bool may_lack_newer(const Stamp& seen) const noexcept { return second_of(seen) <= missed_s + 1; }
  /// Whether the capture may have dropped the response to a request, with all later packets of its connection.
  /// A close would have shown the gap, and a server that has sent nothing since then has not responded either.
  [[nodiscard]] bool may_lack_response(const Connection& on, const Exchange& request) const noexcept {
    return second_of(request.first) <= dropped_s + 1 && !on.is_ended() && on.to != nullptr &&
           on.to->last_data.time_ns > on.due_ns(request) + least_sign_of_life_ns;
  }
  /// Whether the connection may have been closed unseen since its newest packet.
  [[nodiscard]] bool may_have_closed(const Connection& on, const Stamp& now) const noexcept {
    return filtered.fins && on.last.time_ns < now.time_ns;
  }
};

}  // namespace kparse::model
