// SPDX-License-Identifier: MIT
// The causes in reports of 0.7.0 and earlier.
#pragma once

#include <map>
#include <string_view>
#include <vector>

namespace kparse::analysis {

/// The kinds of event that have replaced a cause, the main one first. Empty for any other word.
[[nodiscard]] inline std::vector<std::string_view> kinds_of_earlier_cause(std::string_view cause) {
  static const std::map<std::string_view, std::vector<std::string_view>> kinds = {
      {"broker-down", {"connect-failed", "closed-by-server", "unacknowledged", "no-response"}},
      {"broker-stall", {"no-response", "no-reply"}},
      {"connections-rejected", {"closed-by-server", "tls-handshake-failed"}},
      {"consumer-lag", {"commits-trailing", "short-responses", "old-records", "full-window", "position-moved"}},
      {"consumer-stopped", {"fetch-gap", "commits-stalled", "refetched", "empty-responses"}},
      {"mtu-black-hole", {"unacknowledged"}},
      {"packet-loss", {"retransmissions", "unacknowledged"}},
      {"rebalance-storm", {"group-changes"}},
      {"request-storm", {"new-connections", "repeated-requests"}},
      {"slow-network", {"slow-acks"}},
      {"slow-replication", {"slow-follower", "slow-responses", "no-response"}},
      {"slow-requests", {"slow-responses", "no-response", "slow-transfer", "long-join"}},
      {"unreachable", {"connect-failed", "unacknowledged"}},
  };
  const auto found = kinds.find(cause);
  return found != kinds.end() ? found->second : std::vector<std::string_view>();
}

}  // namespace kparse::analysis
