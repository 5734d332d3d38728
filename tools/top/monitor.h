// SPDX-License-Identifier: MIT
// Packets in, samples out.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "analysis/common/analyzer_set.h"
#include "kparse/analysis/options.h"
#include "kparse/analysis/packet_source.h"
#include "pipeline/event_source.h"
#include "pipeline/filter.h"
#include "top/counter.h"

namespace kparse::top {

/// This is not a Pipeline, for three reasons. A Pipeline cannot both tick and take TLS secrets from its source. It can
/// only be renewed together with its TCP and TLS state. And its filter would hide a follower's requests while letting
/// the responses through, so that replication would look like a consumer.
class Monitor {
 public:
  struct Options {
    std::int64_t interval_ns = second_ns;
    std::int64_t intervals = 1;   ///< In the window.
    std::int64_t renewal_ns = 0;  ///< The detectors start anew if a table is full, but at most once in this time.
    RecordOptions records = {};
  };

  /// The arguments must outlive this object. `source` is null for live traffic.
  Monitor(const PipelineOptions& reading, const std::vector<std::string>& files, const PacketSource* source,
          Cluster& cluster, const Options& options);
  ~Monitor();

  void feed(const Packet& packet) {
    last_packet_ns_ = packet.stamp.time_ns;
    events_->feed(packet);
  }
  /// Moves the clock, which emits the messages that have waited too long for a missing segment.
  void advance(std::int64_t time_ns);
  [[nodiscard]] Window& window() noexcept { return window_; }
  [[nodiscard]] const Status& status() const noexcept { return events_->status(); }
  /// Of the window as it is now. Its `span_ns` is left to the caller.
  [[nodiscard]] Sample sample(std::int64_t time_ns);
  /// Closes all connections, warns of what was not seen, and returns the last sample.
  [[nodiscard]] Sample finish(std::int64_t time_ns);

 private:
  struct Detectors;

  void start_detectors();
  Sample make_sample(std::int64_t time_ns, RunStats run);
  [[nodiscard]] std::vector<NotSeen> not_counted() const;

  const PipelineOptions& as_given_;
  PipelineOptions without_selection_;
  const Options options_;
  Cluster& cluster_;
  Window window_;
  Counter counter_;
  Filter selection_;
  std::unique_ptr<Detectors> detectors_;
  std::optional<std::int64_t> detectors_since_ns_;
  std::int64_t last_packet_ns_ = -capture::max_time_ns;
  std::uint64_t renewals_ = 0;
  AnalyzerSet observers_;
  std::optional<EventSource> events_;
};

}  // namespace kparse::top
