// SPDX-License-Identifier: MIT
// Sorts the latency of a response into the histograms of its API.
#pragma once

#include <cstdint>

#include "kparse/analysis/traffic.h"
#include "kparse/connection.h"
#include "kparse/long_poll.h"

namespace kparse::analysis::report {

/// `max_wait_ms` is negative for a request that does not wait for data. Returns whether it is in ApiRow::own_latency.
[[gnu::always_inline]] inline bool count_latency(ApiRow& api, const Response& r, std::int32_t max_wait_ms,
                                                 bool data_came) {
  const bool empty_poll = max_wait_ms > 0 && r.timed() && is_empty_long_poll(max_wait_ms, r.latency_ns, data_came);
  if (empty_poll) ++api.long_polls;
  if (empty_poll || !r.timed()) {
    api.other_latency.add(r.latency_ns);
    return false;
  }
  api.own_latency.add(r.latency_ns);
  api.first_byte.add(r.first_byte_ns);
  return true;
}

}  // namespace kparse::analysis::report
