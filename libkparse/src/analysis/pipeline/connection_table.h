// SPDX-License-Identifier: MIT
// Takes the streams that TCP reassembly produces, and keeps a TcpConnection for each that the options select.
// It tells each what its ports and its SYN suggest, and passes its data on.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "analysis/pipeline/connection_split.h"
#include "analysis/pipeline/event_source.h"
#include "analysis/pipeline/stream_tap.h"
#include "analysis/pipeline/tcp_connection.h"
#include "capture/tcp/tcp.h"
#include "kparse/analysis/options.h"
#include "stream/frame/frame_budget.h"

namespace kparse::analysis {

class ConnectionTable final : public capture::StreamHandler, capture::Waits::Owner {
 public:
  /// The arguments must outlive the table, and the pointers may be null. A second lane needs `stages`, and an observer
  /// that wants the same events.
  ConnectionTable(const PipelineOptions& options, TlsShared& tls, Coverage& coverage, std::vector<LaneEnd> lanes,
                  StreamFacts& facts, StreamListener* streams, const ConnectionSplit* split, LaterStages* stages,
                  const EventOptions& more, ProxyCorrections* corrections);

  /// Adds the open connections, which Coverage counts only when they close, and the bodies that were dropped.
  void count_open(ConnectionCounts& counts) const;
  /// Whether events of the packets so far may still come, because a connection waits for more data.
  [[nodiscard]] bool holds_events() const noexcept { return dispatcher_.holds_events(); }

 private:
  struct Slot {
    std::unique_ptr<TcpConnection> connection;
    const capture::Conn* open = nullptr;  ///< Null once it has closed. The connection lives until its last event.
  };

  void on_start(capture::Waits& waits) override;
  void on_open(capture::Conn& tcp, const Stamp& at) override;
  void on_syn(capture::Conn& tcp, int direction, const Stamp& at) override;
  void on_translated(capture::Conn& tcp) override;
  void on_begin_missed(capture::Conn& tcp, int direction) override;
  void on_data(capture::Conn& tcp, int direction, std::uint64_t offset, Bytes data, const Stamp& carried,
               const Stamp& now) override;
  void on_gap(capture::Conn& tcp, int direction, std::uint64_t offset, std::uint64_t bytes, bool cut,
              const Stamp& shown, const Stamp& now) override;
  void on_end(capture::Conn& tcp, int direction, const Stamp& at) override;
  void on_close(capture::Conn& tcp, capture::CloseReason reason, const Stamp& at) override;
  void on_segment(capture::Conn& tcp, const SegmentSeen& segment) override;
  void on_comment(capture::Conn& tcp, const CommentSeen& comment) override;
  bool on_horizon(std::uint64_t position) override;
  void end_wait(void* subject, bool early) override;
  [[nodiscard]] bool wants_segments() const noexcept override;
  [[nodiscard]] std::optional<std::size_t> max_connections() const noexcept override { return max_connections_; }
  [[nodiscard]] capture::Interest interest(const capture::Conn& tcp) const noexcept override;
  void prefetch(std::span<const capture::Flow, prefetch_steps> soon) const noexcept override;

  void dispose(std::uint32_t slot);
  [[nodiscard]] bool is_kafka_port(std::uint16_t port) const;
  void mark_kafka_port(const capture::Conn& tcp, TcpConnection& connection) const;

  const ConnectionSplit* const split_;
  const bool follows_other_shards_;
  const std::optional<std::size_t> max_connections_;              ///< Empty if the budget does not apply.
  std::optional<std::pair<Stamp, FilteredPackets>> other_shard_;  ///< Of the newest segment, if another shard has it.
  const PortSet& ports_;
  StreamFacts& facts_;
  std::vector<LaneEnd> lanes_;
  std::optional<StreamTap> tap_;
  Dispatcher dispatcher_;
  detail::FrameBudget frame_budget_;
  const ConnectionContext context_;
  std::vector<Slot> slots_;  ///< By ConversationInfo::slot.
  std::vector<std::uint32_t> free_slots_;
};

}  // namespace kparse::analysis
