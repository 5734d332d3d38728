// SPDX-License-Identifier: MIT
// Sorts the latency of a response into the histograms of its API.
#pragma once

#include <cstdint>

#include "base/support/saturate.h"
#include "kparse/analysis/traffic.h"
#include "kparse/connection.h"
#include "stream/frame/long_poll.h"

namespace kparse::analysis::report {

/// `max_wait_ms` is negative for a request that does not wait for data. `round_trip_ns()` is called rarely. Returns
/// whether it is in ApiRow::own_latency.
[[gnu::always_inline]] inline bool count_latency(ApiRow& api, const Response& r, std::int32_t max_wait_ms,
                                                 bool data_came, const auto& round_trip_ns) {
  if (!r.timed()) return false;
  const bool empty_poll =
      max_wait_ms > 0 && !data_came &&
      (is_empty_long_poll(max_wait_ms, r.latency_ns, false) ||
       (exceeds_wait(max_wait_ms, r.latency_ns) && !exceeds_wait(max_wait_ms, r.latency_ns - round_trip_ns())));
  if (empty_poll) {
    ++api.long_polls;
    api.other_latency.add(r.latency_ns);
    return false;
  }
  api.own_latency.add(r.latency_ns);
  api.first_byte.add(r.first_byte_ns);
  ++api.queue_measured;
  if (r.queued_behind >= 0) {
    std::int64_t& sum_ns = api.queued_behind[r.queued_behind];
    sum_ns = saturated_sum(sum_ns, r.queued_ns);
  }
  return true;
}

}  // namespace kparse::analysis::report
