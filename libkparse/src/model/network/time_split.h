// SPDX-License-Identifier: MIT
// Where the time of an exchange went, as far as one capture point shows it.
//
// Incidents, KP-SLOW and the table of applications split the time of a slow request into four parts:
// - Sending the request runs from its first byte, or the previous response if that is later, to its last byte. Time
//   inside the client is not visible.
// - The time on the way is that of waits for retransmissions, plus the round trip from the capture point to the broker
//   if that is at least Tcp::least_distant_ns.
// - The time at the broker is what remains until the response begins or the broker closes the connection, minus the
//   wait that the request allows.
// - Transferring the response runs from its first byte to its last, plus any earlier time in which the client's window
//   was full.
//
// A pause of the sender is not measured inside TLS. If the TCP handshake was not captured, a small window is recognised
// only near 64 KiB.
#pragma once

#include <string>

#include "base/support/saturate.h"
#include "model/network/connection.h"

namespace kparse::model {

/// What took most of the time. The numbers are part of the saved format.
enum class Bottleneck : std::uint8_t {
  broker,  ///< Also if it does not read the request, or pauses within the response.
  way,
  client_not_reading,
  client_paused,
  client_window,
  broker_window,
  loss,
  transfer,  ///< Nothing shows what limited it.
};

/// The time from the first byte of a message to its last.
struct Transfer {
  enum class Limit : std::uint8_t { unknown, receiver, window, sender, loss };

  std::int64_t time_ns = 0;
  Limit limit = Limit::unknown;
  std::uint32_t window = 0;  ///< This and the round trip are set for Limit::window.
  std::int64_t round_trip_ns = 0;
};

/// When a response came.
struct Arrival {
  std::int64_t first_ns = 0, last_ns = 0;
  std::int64_t overdue_ns = 0;  ///< At `last_ns`. The caller decides which waits are allowed.
};

struct TimeSplit {
  Transfer request;  ///< Meanwhile the rest of it waits in the client's TCP stack.
  std::int64_t way_ns = 0;
  std::int64_t broker_ns = 0;  ///< Beyond the allowed wait.
  Transfer response;
  bool may_wait = false;

  [[nodiscard]] std::int64_t total_ns() const noexcept;
  [[nodiscard]] Bottleneck bottleneck() const noexcept;
  /// Such as "200 ms on the way, 5 ms at the broker, 3.5 s to transfer the response (slowed by packet loss)".
  [[nodiscard]] std::string text() const;
};

/// The round trip to a distant broker, and the recovery of lost segments, until the response begins.
[[nodiscard]] inline std::int64_t way_time_ns(const Connection& on, const Exchange& request,
                                              std::int64_t until_ns) noexcept {
  std::int64_t recovery_ns = 0;
  for (const Flow& flow : on.flows)
    if (flow.troubles) recovery_ns = std::max(recovery_ns, flow.troubles->recovering.within(request.sent_ns, until_ns));
  return std::min(saturated_sum(on.flow(Side::client).distance_ns, recovery_ns),
                  std::max<std::int64_t>(0, until_ns - request.sent_ns));
}

/// TimeSplit::broker_ns alone, which is cheap enough for every response.
[[nodiscard]] inline std::int64_t broker_time_ns(const Connection& on, const Exchange& request,
                                                 const Arrival& response) noexcept {
  const std::int64_t late_ns = response.overdue_ns - std::max<std::int64_t>(0, response.last_ns - response.first_ns);
  return late_ns <= 0 ? 0 : std::max<std::int64_t>(0, late_ns - way_time_ns(on, request, response.first_ns));
}

/// For the newest response of the connection.
[[nodiscard]] TimeSplit split_time(const Connection& on, const Exchange& request, const Arrival& response) noexcept;

}  // namespace kparse::model
