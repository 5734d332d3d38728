// SPDX-License-Identifier: MIT
// Finds the ends of Kafka connections in the model that the report uses too.
// An end is the first FIN or RST. A connection without Kafka messages counts if its server has a Kafka port or is
// already known as a broker.
#pragma once

#include <functional>

#include "analysis/frames/connection_end.h"
#include "kparse/analysis/options.h"
#include "model/network/connections.h"
#include "model/network/tcp.h"

namespace kparse::analysis {

/// The packet with a FIN may complete a message, so an end is reported only when the next packet arrives.
class EndTracker final : public Observer {
 public:
  using Callback = std::function<void(const ConnectionEnd&)>;

  EndTracker(const PipelineOptions& options, const Cluster& cluster, Callback report);

  /// Pass all events to this, also those that a filter hides from the listing.
  [[nodiscard]] model::ObserverSet& events() noexcept { return model_.events(); }
  /// Reports the end that waits for the next packet, if there is one. Call it between packets.
  void flush();

  // The model calls these before it updates itself.
  void on_segment(const ConversationInfo& info, const SegmentSeen& segment) override;
  void on_unanswered(const ConversationInfo& info, std::uint64_t /*serial*/) override { flush_if_of(info); }
  void on_close(const ConversationInfo& info, Stamp /*at*/) override { flush_if_of(info); }
  void on_failure(const ConversationInfo& /*info*/, const Error& /*error*/) override { failed_ = true; }

 private:
  void on_side_closed(const model::SideClosed& closed);
  void flush_if_of(const ConversationInfo& info);
  /// Sets the connection and the side of the sender in `direction`. False if it is not a connection to Kafka.
  [[nodiscard]] bool identify(const model::Connection& connection, int direction, ConnectionEnd& end) const;

  model::Model model_;
  const model::Connections& connections_;
  Callback report_;
  const model::Connection* ended_ = nullptr;
  bool failed_ = false;  ///< Memory has run out, and the model is no longer updated.
};

}  // namespace kparse::analysis
