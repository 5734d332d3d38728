// SPDX-License-Identifier: MIT
// The requests that waited long for their response.
#pragma once

#include "analysis/incidents/lines.h"

namespace kparse::analysis::incidents::waits {

inline constexpr std::int64_t least_overdue = 2 * second;   ///< An ordinary garbage collection or flush is shorter.
inline constexpr std::int64_t least_join = 5 * second;      ///< A new group waits 3 s for members.
inline constexpr std::int64_t usual_timeout = 30 * second;  ///< Of the requests that have a timeout of their own.
inline constexpr std::int64_t longest_pause = 3 * second;

/// From the request to the response. Subject: server, client_id, host, the API as name, and Server::route() as number.
struct Waits {
  static constexpr bool numbered_by_route = true;
  std::uint64_t requests = 0;
  std::int64_t total_ns = 0;
  Peak longest_ns;
  std::int64_t other_responses = -1;  ///< Of the server, during the wait that ended last.
  bool silent = false;  ///< During each wait, the server sent nothing on any connection for least_overdue.

  void map(auto as) {
    as.counter(requests).sum(total_ns).maximum(longest_ns).newest(other_responses).label(silent, {"", "silent"});
  }
};

/// The second of each pair has the waits that are `silent`.
using Signals = std::array<SignalType<Waits>, 2>;
inline constexpr Signals decoded{
    {{"no-response", longest_pause, least_overdue}, {"no-response-at-all", longest_pause, least_overdue}}};
inline constexpr Signals encrypted{
    {{"no-reply", longest_pause, least_overdue}, {"no-reply-at-all", longest_pause, least_overdue}}};
/// JoinGroup and SyncGroup.
inline constexpr SignalType<Waits> joins{"long-join", longest_pause, least_join};

/// The episodes of both signals, as one set for each line.
[[nodiscard]] std::vector<RowList<Waits>> by_address(Facts& facts, const Signals& signals);
/// The number of these waits that are Waits::silent.
[[nodiscard]] std::uint64_t count_silent(const RowList<Waits>& rows);
/// A sentence about the server's other responses.
[[nodiscard]] std::string others_text(const RowList<Waits>& rows);

}  // namespace kparse::analysis::incidents::waits
