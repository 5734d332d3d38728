// SPDX-License-Identifier: MIT
// What an incident is, more finely than its public cause says.
#pragma once

#include <cstdint>

namespace kparse::analysis::incidents {

enum class Fault : std::uint8_t {
  // Of a broker
  broker_down,
  broker_stall,
  broker_errors,  ///< Such as those of a failed log directory.
  slow_follower,
  controller_failover,
  too_few_replicas,
  slow_broker,
  late_responses,
  late_replication,  ///< Only requests that wait for followers are late.
  held_watermark,

  // Of the network
  black_hole,
  packet_loss,
  dead_path,
  slow_path,
  wrong_address,
  misrouted,

  // Of clients
  failed_logins,
  failed_connections,
  throttled,
  retries,     ///< Errors that come from the state of the cluster.
  rejections,  ///< Errors that come from a request, a permission or a setting.
  fenced,      ///< Errors that follow the timeout of a transaction, a session or a lock.
  long_waits,
  rebalance_storm,
  slow_polls,  ///< A rebalance storm that max.poll.interval.ms causes.
  open_transaction,
  aborts,
  stopped_consumer,
  repeats,
  lag,
  old_lag,  ///< It built up before the capture.
  hot_partition,
  offset_reset,
  truncated_log,
  load,
  none
};

class Faults {
 public:
  constexpr Faults() noexcept = default;
  constexpr Faults(Fault one) noexcept
      : bits_(std::uint64_t{1} << static_cast<unsigned>(one)) {}  // NOLINT(google-explicit-constructor)
  /// Whether it has any of them.
  [[nodiscard]] constexpr bool has(Faults others) const noexcept { return (bits_ & others.bits_) != 0; }
  friend constexpr Faults operator|(Faults a, Faults b) noexcept {
    a.bits_ |= b.bits_;
    return a;
  }

 private:
  std::uint64_t bits_ = 0;
};
constexpr Faults operator|(Fault a, Fault b) noexcept { return Faults(a) | b; }

namespace faults {
inline constexpr Faults outage = Fault::broker_down | Fault::broker_stall;
inline constexpr Faults slow_servers = Fault::slow_broker | Fault::late_responses | Fault::late_replication;
inline constexpr Faults of_brokers = outage | slow_servers | Fault::broker_errors | Fault::slow_follower |
                                     Fault::controller_failover | Fault::too_few_replicas | Fault::truncated_log;
inline constexpr Faults waits = slow_servers | Fault::long_waits;
inline constexpr Faults network = Fault::black_hole | Fault::packet_loss | Fault::dead_path | Fault::slow_path;
inline constexpr Faults rebalances = Fault::rebalance_storm | Fault::slow_polls;
inline constexpr Faults stuck_clients = rebalances | Fault::stopped_consumer | Fault::open_transaction | Fault::aborts;
inline constexpr Faults errors =
    Fault::broker_errors | Fault::retries | Fault::rejections | Fault::fenced | Fault::misrouted;
/// What follows when requests do not get through in time.
inline constexpr Faults delays = waits | Fault::retries | Fault::lag | Fault::held_watermark;
}  // namespace faults

}  // namespace kparse::analysis::incidents
