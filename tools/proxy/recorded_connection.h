// SPDX-License-Identifier: MIT
// Turns the bytes of one proxied connection into the packets of a direct one between client and broker.
#pragma once

#include <array>
#include <cstdint>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "capture/net/segment.h"
#include "live/packet_sink.h"

namespace kparse::proxy {

enum class Side : std::uint8_t { client, broker };

/// What the connections of one recording share.
struct Recording {
  cli::PacketSink& sink;
  std::set<std::pair<capture::Endpoint, capture::Endpoint>> open = {};
  std::vector<std::uint8_t> packet = {};
  std::uint32_t next_initial_sequence = 1;
};

class RecordedConnection {
 public:
  RecordedConnection(Recording& recording, capture::Endpoint client, capture::Endpoint broker);
  ~RecordedConnection();
  RecordedConnection(const RecordedConnection&) = delete;
  RecordedConnection& operator=(const RecordedConnection&) = delete;

  /// Records the handshake.
  void open(std::string_view comment);
  /// Records a connection that the broker has refused or never answered.
  void fail(bool refused, std::string_view comment);
  /// The comment goes on the last packet, where decoders show the message. Without bytes it goes on an empty packet.
  void send(Side from, Bytes bytes, std::string_view comment = {}, std::int64_t time_ns = cli::wall_clock_ns());
  void close(Side from, std::string_view comment = {});
  void reset(Side from);

  [[nodiscard]] const capture::Endpoint& client() const noexcept { return ends_[0].address; }

 private:
  struct End {
    capture::Endpoint address;
    std::uint32_t sequence = 0;
    std::size_t unacknowledged = 0;
    bool closed = false;
  };

  End& end_of(Side side) noexcept { return ends_[static_cast<std::size_t>(side)]; }
  void emit(Side from, unsigned flags, Bytes payload = {}, std::string_view comment = {},
            std::int64_t time_ns = cli::wall_clock_ns());

  Recording& recording_;
  std::array<End, 2> ends_;
  bool was_reset_ = false;
};

}  // namespace kparse::proxy
