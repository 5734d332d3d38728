// SPDX-License-Identifier: MIT
// Which latencies show how fast a broker is, for the views that mix all APIs.
#pragma once

#include <cstdint>

#include "analysis/common/model.h"
#include "kparse/api_key.h"
#include "stream/frame/long_poll.h"

namespace kparse::analysis {

[[nodiscard]] inline bool waits_for_members(std::int16_t key) noexcept {
  return key == api_key::join_group || key == api_key::sync_group;
}

/// `max_wait_ms` is negative for a request that does not wait for data.
[[nodiscard]] inline bool shows_broker_speed(const Response& response, std::int32_t max_wait_ms,
                                             const model::Connection& on) noexcept {
  const bool kept_to_wait = max_wait_ms >= 0 && !exceeds_wait(max_wait_ms, response.latency_ns - on.round_trip_ns());
  return response.timed() && !kept_to_wait && !waits_for_members(response.api_key);
}

/// Whether the request is overdue, and not just in flight.
[[nodiscard]] inline bool waited_in_vain(const model::NoResponse& r) noexcept {
  // A request that has waited less when the capture ends is simply in flight.
  constexpr std::int64_t least_overdue_ns = 1'000'000'000;
  return r.sure && !waits_for_members(r.exchange.api_key) && r.overdue_ns >= least_overdue_ns;
}

/// Leaving these waits out would make a frozen broker look fast, and counting a dropped response would make a
/// working one look slow.
[[nodiscard]] inline bool counts_as_latency(const model::NoResponse& r, const model::Defects& defects) noexcept {
  return waited_in_vain(r) && !defects.may_lack_response(r.connection, r.exchange);
}

}  // namespace kparse::analysis
