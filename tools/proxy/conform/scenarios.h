// SPDX-License-Identifier: MIT
// What `kparse conform` does to a producer. A new scenario is one row.
#pragma once

#include <array>
#include <string_view>

namespace kparse::conform {

/// The Produce request that meets the fault, counted from 1.
inline constexpr int faulted_request = 3;

struct Scenario {
  std::string_view name;
  std::string_view fault;  ///< The action of a proxy's fault rule. The baseline has none.
  std::string_view what;
};

inline constexpr std::array scenarios = {
    Scenario{"baseline", "", "nothing goes wrong"},
    Scenario{"not-leader", "refuse=NOT_LEADER_OR_FOLLOWER", "a batch is refused with an error that allows a retry"},
    Scenario{"timed-out", "error=REQUEST_TIMED_OUT", "a batch is stored, but the response says that it timed out"},
    Scenario{"cut", "delay=600ms,cut", "a batch is stored, and the connection closes in place of the response"},
    Scenario{"black-hole", "blackhole", "a batch is stored, and the connection goes silent"},
    Scenario{"throttle", "throttle=2s", "a response asks the client to wait for 2 s"},
    Scenario{"invalid-record", "refuse=INVALID_RECORD", "a batch is refused for good"},
};

}  // namespace kparse::conform
