// SPDX-License-Identifier: MIT
// What the capture as a whole lacks. Connection has the same for one connection.
#pragma once

#include "model/network/connection.h"

namespace kparse::model {

struct Defects {
  FilteredPackets filtered;
  /// The newest second in which a Kafka connection lacked bytes. Saved summaries keep no finer time.
  std::int64_t missed_s = never_ns;

  [[nodiscard]] static std::int64_t second_of(const Stamp& at) noexcept { return at.time_ns / 1'000'000'000; }
  /// Whether a message that the capture lacks, in whole or in part, may have outdated what was seen at this time.
  [[nodiscard]] bool may_lack_newer(const Stamp& seen) const noexcept { return second_of(seen) <= missed_s + 1; }
  /// Whether the connection may have been closed unseen since its newest packet.
  [[nodiscard]] bool may_have_closed(const Connection& on, const Stamp& now) const noexcept {
    return filtered.fins && on.last.time_ns < now.time_ns;
  }
};

}  // namespace kparse::model
