// SPDX-License-Identifier: MIT
// The part of the model that follows TCP's health. Connections passes it each segment.
#pragma once

#include "model/network/connection.h"

namespace kparse::model {

class Tcp;

/// A segment that has changed something. The connection need not carry Kafka, unless a record says so.
struct TcpChange : Origin {
  using Source = Tcp;
  Side side;  ///< Its sender.
  Stamp packet;
};

/// A SYN has got its reply.
struct ConnectReplied : TcpChange {
  bool refused;
};

struct Retransmitted : TcpChange {
  bool syn;             ///< Otherwise it has data.
  std::uint64_t times;  ///< In a row, with nothing new sent or acknowledged in between.
  Stamp first;          ///< The first of these.
};

/// A segment of a followed connection has been acknowledged. The time includes the delay of the acknowledgement.
struct RoundTrip : TcpChange {
  std::int64_t time_ns;
};

/// TCP had to recover a segment of a followed connection.
struct SegmentLost : TcpChange {
  std::int64_t delay_ns;
};

/// Data on a followed connection, for rates of loss.
struct DataSent : TcpChange {};

/// A zero window begins or ends.
struct WindowChanged : TcpChange {
  bool closed;
};

/// New bytes follow a pause, and may be in the middle of a message. All earlier ones have been acknowledged.
struct SenderPaused : TcpChange {
  std::uint64_t offset;
  std::uint32_t length;
  Stamp before;  ///< The packet with the previous bytes.
  std::int64_t acknowledged_ns;
  std::int64_t window_opened_ns;  ///< This and the following are the receiver's. See Flow.
  std::uint32_t window;
  std::uint16_t mss;
  bool had_room;  ///< Neither the receiver's window nor the congestion window made it wait for the acknowledgement.
};

/// The first FIN or RST of one side.
struct SideClosed : TcpChange {
  bool first;  ///< The other side has not closed yet, not even by a packet that the capture lacks so far.
};

/// A server sends again after at least Tcp::least_silence_ns. Server::last_data is still from before the silence.
struct SilenceEnded {
  using Source = Tcp;
  const Server& server;
};

class Tcp final : public Part,
                  public Channels<ConnectReplied, Retransmitted, RoundTrip, SegmentLost, DataSent, WindowChanged,
                                  SenderPaused, SideClosed, SilenceEnded> {
 public:
  static constexpr std::int64_t least_silence_ns = 400'000'000;

  /// Shorter round trips may be all due to a delayed acknowledgement, which takes about 40 ms on Linux.
  static constexpr std::int64_t least_distant_ns = 75'000'000;

  explicit Tcp(Model& /*model*/) noexcept {}

  /// Asks for SenderPaused after pauses of this length.
  void report_pauses(std::int64_t least_ns) noexcept { least_pause_ns_ = std::min(least_pause_ns_, least_ns); }
  [[nodiscard]] static bool is_silent(const Server& server, const Stamp& now) noexcept {
    return server.last_data.packet == 0 || now.time_ns - server.last_data.time_ns >= least_silence_ns;
  }
  [[nodiscard]] Wants wants() const noexcept override;

 private:
  friend class Connections;
  struct Step;

  template <class... Records>
  [[nodiscard]] bool is_wanted(const Channels<Records...>& /*channels*/) const noexcept {
    return (this->Channel<Records>::has_listeners() || ...);
  }
  void add(Connection& on, const SegmentSeen& segment, const Stamp& now, Table<Server>& servers);
  void server_sent(const Connection& on, const Stamp& now, Table<Server>& servers) const;
  void follow_flags(const Step& step) const;
  void follow_server(const Step& step) const;
  void follow_window(const Step& step) const;
  void follow_data(const Step& step) const;
  void follow_pause(const Step& step) const;
  void follow_disorder(const Step& step) const;
  void confirm_loss(const Step& step) const;
  void report_retransmission(const Step& step, bool syn) const;
  void end_round_trip(const Step& step) const;

  std::int64_t least_pause_ns_ = INT64_MAX;
};

}  // namespace kparse::model
