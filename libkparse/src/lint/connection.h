// SPDX-License-Identifier: MIT
// What rules know of a connection.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <string>
#include <string_view>

#include "kparse/events.h"
#include "lint/routine.h"

namespace kparse::lint {

/// A request that waits for its answer, or whose answer is at hand.
struct Asked {
  std::uint64_t serial = 0;
  const Api* api = nullptr;
  std::int16_t api_key = -1, version = -1;
  std::int32_t correlation_id = 0;
  std::int16_t acks = 1;             ///< Produce
  bool answer_expected = true;
  bool known = false;                ///< the tables have this version
  bool whole = true;                 ///< all its bytes were captured
  std::uint64_t offset = 0;
  std::uint32_t size = 0;
  Stamp first, completed;
};

/// What one place of the traffic is about. Numbers count from 0 and are dense; `none`: the table was full.
struct Spot {
  static constexpr std::uint32_t none = 0xffffffff;
  std::uint32_t topic = none;
  std::uint32_t pair = none;  ///< this client (host and client id) and this topic
};

class Delivery;

enum class End : std::uint8_t { open, fin, rst };

/// Kept by the Linter from a connection's first packet until after its on_close.
struct Conn {
  const ConversationInfo* info = nullptr;
  const Delivery* delivery = nullptr;  ///< what TCP has delivered in each direction (delivery.h)
  std::uint64_t number = 0;
  std::uint32_t slot = 0;            ///< small: no other open connection has it
  std::string client_id;             ///< of the newest request that had one
  bool client_id_null = true;
  mutable std::uint32_t client_number = 0;  ///< FindingTable's for its host and this client id; 0 none yet
  mutable std::array<Spot, 8> spots;  ///< ClientTopics' short cut for this client id, by topic
  std::string mechanism, user;       ///< SASL
  bool kafka = false;                ///< it speaks Kafka
  bool tls = false;                  ///< it began with TLS (opened or not)
  bool from_syn = false;             ///< both streams were captured from their first byte
  bool any_syn = false;              ///< it was opened during the capture
  bool sasl_seen = false;            ///< a SaslHandshake, SaslAuthenticate or raw token
  bool inter_broker = false;         ///< known to be between brokers: a replica id, an API only brokers use
  bool lost[2] = {false, false};     ///< by Side: bytes are missing in the capture
  bool segments = false;             ///< packets are told: what follows is known
  End end[2] = {End::open, End::open};   ///< by direction: how its sender ended it
  Stamp ended[2];
  Stamp opened, last;                ///< first and newest packet
  std::int64_t quiet_ns = 0;         ///< between the two newest packets that are no duplicates
  std::uint64_t data_segments[2] = {0, 0};   ///< by direction; without duplicates and keep-alives
  std::uint64_t last_whole[2] = {0, 0};      ///< by Side: the packet in which the newest whole frame begins; 0 none
  Stamp last_request;                ///< where the newest begins
  /// The newest time of least_pause_ns or more between a frame and a request; before the first: since ever.
  std::int64_t paused_ns = 0, resumed_ns = 0;
  static constexpr std::int64_t least_pause_ns = 5'000'000'000;
  bool highest_id = false;           ///< it expects an answer, and its correlation id is above those of all that did
  bool waits = false;                ///< the newest frame asks for an answer, or is one and leaves others to come
  mutable std::array<RuleBits, static_cast<std::size_t>(Next::count_)> attending{};   ///< Rule::attend()
  std::uint64_t requests = 0, responses = 0;
  std::deque<Asked> outstanding;     ///< awaited answers, oldest first (the request at hand is the newest); at most max_outstanding
  static constexpr std::size_t max_outstanding = 4096;

  [[nodiscard]] int direction_of(Side s) const noexcept {
    const int client = info && info->client_direction >= 0 ? info->client_direction : 0;
    return s == Side::client ? client : 1 - client;
  }
  [[nodiscard]] End how_ended(Side s) const noexcept { return end[direction_of(s)]; }
  /// By either side.
  [[nodiscard]] bool is_ended() const noexcept { return end[0] != End::open || end[1] != End::open; }
  /// Not TLS in the clear sense: what is on it can be read by anybody on the path.
  [[nodiscard]] bool in_clear() const noexcept { return !tls; }
  /// The one that a PROXY header names, if there is one.
  [[nodiscard]] std::string_view client() const noexcept {
    return !info ? std::string_view{} : info->proxied.empty() ? info->client : info->proxied;
  }
  /// Who sent that header; "" none.
  [[nodiscard]] std::string_view proxy() const noexcept {
    return info && !info->proxied.empty() ? info->client : std::string_view{};
  }
  [[nodiscard]] std::string_view server() const noexcept { return info ? info->server : std::string_view{}; }
  /// Without its port.
  [[nodiscard]] std::string_view client_host() const noexcept {
    const std::string_view c = client();
    return c.substr(0, c.rfind(':'));
  }
};

}  // namespace kparse::lint
