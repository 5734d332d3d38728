// SPDX-License-Identifier: MIT
// The exchanges that took longest.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <string>

#include "kparse/schema.h"
#include "kparse/stamp.h"
#include "analysis/common/names.h"

namespace kparse::report {

struct SlowExchange {
  std::int16_t api_key = -1;
  std::int16_t version = -1;
  const Api* api = nullptr;
  std::int64_t latency_ns = 0;
  std::int64_t first_byte_ns = 0;
  Stamp request, request_last, response, last;   ///< first and last packets of both
  std::uint64_t conversation = 0;
  std::int32_t max_wait_ms = -1;                 ///< how long the broker might wait for data, -1: no such API
  ClientName client;
};

/// Keeps the `limit` slowest: by latency, then by who came first.
class Slowest {
 public:
  static constexpr std::size_t limit = 20;
  /// Cheap question before a SlowExchange is made. Equal latencies may have to be looked at.
  [[nodiscard]] bool may_enter(std::int64_t latency_ns) const noexcept { return latency_ns >= least_ns_; }
  /// Among equal latencies, by the request's first packet.
  [[nodiscard]] bool may_enter(std::int64_t latency_ns, const Stamp& request) const noexcept {
    return latency_ns > least_ns_ || rows_.size() < limit || !earlier(rows_.back().request, request);
  }
  void add(SlowExchange);
  void merge(Slowest&& other);
  /// Slowest first.
  [[nodiscard]] const std::deque<SlowExchange>& rows() const noexcept { return rows_; }

 private:
  std::deque<SlowExchange> rows_;  ///< while a queue builds up each new one goes to the front
  std::int64_t least_ns_ = INT64_MIN;  ///< of the last, once there are enough
};

}  // namespace kparse::report
