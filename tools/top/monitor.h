// SPDX-License-Identifier: MIT
// Packets in, samples out.
//
// An incident appears a few seconds after it begins. A missing TCP segment delays later messages, and a live screen
// then says how far it is behind.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "analysis/common/model.h"
#include "analysis/pipeline/event_source.h"
#include "analysis/pipeline/filter.h"
#include "kparse/analysis/options.h"
#include "kparse/analysis/packet_source.h"
#include "kparse/analysis/summary.h"
#include "top/counter.h"

namespace kparse::top {

/// This is not a Pipeline, for two reasons. A Pipeline cannot both tick and take TLS secrets from its source. And its
/// filter would hide a follower's requests while letting the responses through, so that replication would look like a
/// consumer.
class Monitor {
 public:
  struct Options {
    std::int64_t interval_ns = second_ns;
    std::int64_t intervals = 1;  ///< In the window.
    std::int64_t expiry_ns = 0;  ///< See model::Expiry.
    RecordOptions records = {};
    std::int64_t max_lag_ns = 0;
  };

  /// The arguments must outlive this object. `source` is null for live traffic.
  Monitor(const PipelineOptions& reading, const std::vector<std::string>& files, const PacketSource* source,
          Cluster& cluster, const Options& options);
  ~Monitor();

  /// Called before each event with its time, which lags behind that of the packets while events are held back. It may
  /// take a sample. Only for a packet's own event does an earlier time mean that the clock was set back.
  std::function<void(std::int64_t time_ns, bool of_packet)> on_event_time;

  void pause() { events_.value().pause(); }
  void feed(const Packet& packet) {
    last_packet_ns_ = packet.stamp.time_ns;
    events_.value().feed(packet);
  }
  /// Time has passed without a packet. This emits the events that have been held back for too long.
  void advance(std::int64_t time_ns);
  /// Brings what samples say of the input up to date, and drops what is idle if that is due. Call it between packets.
  void refresh();
  /// Emits all events that are held back.
  void drain();
  [[nodiscard]] bool holds_events() const { return events_.value().holds_events(); }
  [[nodiscard]] Window& window() noexcept { return window_; }
  [[nodiscard]] const Status& status() const { return events_.value().status(); }
  /// Of the window as it is now. Its `span_ns` is left to the caller.
  [[nodiscard]] Sample sample(std::int64_t time_ns);
  /// The same, if only time has passed since the previous sample.
  [[nodiscard]] Sample sample_again(std::int64_t time_ns);
  /// Closes all connections, warns of what was not seen, and returns the last sample.
  [[nodiscard]] Sample finish(std::int64_t time_ns);

 private:
  struct Detectors;
  class EventClock final : public Observer {
   public:
    explicit EventClock(Monitor& monitor) noexcept : monitor_(monitor) {}
    void on_segment(const ConversationInfo& /*c*/, const SegmentSeen& segment) override {
      monitor_.on_event_time(segment.at.time_ns, true);
    }
    void begin_request(const ConversationInfo& /*c*/, const Request& request) override {
      monitor_.on_event_time(time_of(request.frame).time_ns, false);
    }
    void begin_response(const ConversationInfo& /*c*/, const Response& response) override {
      monitor_.on_event_time(time_of(response.frame).time_ns, false);
    }

   private:
    Monitor& monitor_;
  };

  [[nodiscard]] std::vector<NotSeen> not_counted() const;
  void set_run(RunStats run);
  void add_limits(const std::vector<TableLimit>& limits, Sample& sample);

  const PipelineOptions& as_given_;
  PipelineOptions without_selection_;
  const Options options_;
  Model model_;
  Window window_;
  Counter counter_;
  Filter selection_;
  std::unique_ptr<Detectors> detectors_;
  std::int64_t last_packet_ns_ = -capture::max_time_ns;
  std::uint64_t renewals_ = 0;
  std::int64_t renewed_ns_ = 0;  ///< What was idle since then has been dropped.
  /// What each full table had left out at the last sample, and when there was last room again.
  std::map<std::string, std::uint64_t> left_out_, left_out_at_renewal_;
  Summary summary_;  ///< What the samples are made from.
  std::shared_ptr<const std::vector<std::string>> captures_ = std::make_shared<std::vector<std::string>>();
  EventClock clock_{*this};
  std::optional<EventSource> events_;
};

}  // namespace kparse::top
