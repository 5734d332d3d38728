// SPDX-License-Identifier: MIT
// Slow exchanges by their bottleneck. The detector of slow requests records them.
#pragma once

#include "analysis/incidents/detector.h"
#include "model/network/time_split.h"

namespace kparse::analysis::incidents::slow_transfers {

/// Subject: server, client_id, host, and a model::Bottleneck as number.
struct SlowExchanges {
  std::uint64_t requests = 0;
  std::int64_t total_ns = 0;
  Peak longest_ns;
  std::string split;  ///< Of the longest, such as "Fetch spent 2.0 s on the way, 5 ms at the broker".
  void map(auto as) { as.counter(requests).sum(total_ns).maximum(longest_ns).label(split); }
};
inline constexpr SignalType<SlowExchanges> exchanges{"slow-exchanges", 3 * second, 5 * second};

[[nodiscard]] inline bool has_bottleneck(const AnyRow& row, model::Bottleneck bottleneck) noexcept {
  return row.subject->number == static_cast<std::int32_t>(bottleneck);
}

/// Whom an application waits for, if this is the bottleneck.
[[nodiscard]] Waiting waiting_for(model::Bottleneck bottleneck) noexcept;

void judge(Facts& facts, std::vector<Candidate>& found);

}  // namespace kparse::analysis::incidents::slow_transfers
