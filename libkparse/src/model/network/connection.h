// SPDX-License-Identifier: MIT
// A TCP connection, from its first packet until it has closed.
#pragma once

#include <string>

#include "kparse/convert.h"
#include "model/core/identity.h"
#include "model/network/exchange.h"
#include "model/network/flow.h"
#include "model/network/sasl_login.h"

namespace kparse::model {

/// Long before any capture. Its difference from a capture's time does not overflow.
inline constexpr std::int64_t never_ns = -(std::int64_t{1} << 62) + 1;

enum class End : std::uint8_t { open, fin, rst };

struct Connection : Entity {
  static Registry& registry(Model& model);
  static constexpr std::size_t max_outstanding = 65'536;
  static constexpr std::int64_t least_pause_ns = 5'000'000'000;

  const ConversationInfo* info = nullptr;
  std::uint64_t number = 0;
  Ref<Client> from;                    ///< Null before the first request, and beyond the limit.
  Ref<Server> to;                      ///< Null unless `followed`, and beyond the limit.
  Ref<Server> listener;                ///< The same as `to`, unless several brokers share its address.
  std::int32_t broker = -1;            ///< As far as Routing has found it.
  std::uint32_t cluster = no_cluster;  ///< From a response on this connection.
  std::uint32_t epoch = 0;             ///< Brokers::epoch() when `to` was chosen.
  bool kafka = false;                  ///< It has carried a Kafka message.
  bool followed = false;               ///< It has carried one, or TLS on a Kafka port.
  bool tls = false;                    ///< It uses TLS, whether or not that is decrypted.

  // The client.
  bool client_id_null = true;
  std::string client_id;  ///< Of the newest request that had one.
  std::string software, software_version;
  std::string mechanism, user;       ///< SASL.
  std::unique_ptr<SaslLogin> login;  ///< Null without SASL.
  bool login_rejected = false;       ///< With an error code.
  bool sasl_seen = false;
  bool inter_broker = false;   ///< It has had a replica id, or a request that only brokers send.
  bool purpose_known = false;  ///< It has had a request other than for setup.
  bool works = false;          ///< See Client::works.
  bool fetched = false;        ///< It has had a Fetch request.
  Purpose purpose = Purpose::application;
  std::int32_t replica_id = -1;  ///< Of a follower.

  // Messages.
  std::uint64_t requests = 0, responses = 0;
  bool served = false;  ///< It has had a response other than for setup.
  Outstanding outstanding;
  Stamp last_request;  ///< Where the newest one begins.
  std::int64_t last_response_ns = 0;
  /// A broker handles the requests of a connection one at a time, and pauses a throttled one. This is when it was free
  /// to begin the next.
  std::int64_t free_ns = never_ns;
  std::int64_t was_free_ns = never_ns;  ///< The same before the newest response.
  std::uint32_t response_size = 0;      ///< Of the newest one.
  /// The newest time of at least least_pause_ns between a message and the next request.
  std::int64_t paused_ns = 0, resumed_ns = 0;
  std::int32_t rebalance_ms = 0;  ///< The longest timeout in its JoinGroup requests.
  std::int64_t highest_correlation_id = INT64_MIN;
  bool highest_id = false;  ///< The newest request expects a response, and has raised highest_correlation_id.
  bool waits = false;       ///< The newest message expects a response, or is one and leaves requests outstanding.

  // Without decryption. See Estimates.
  const Exchange* estimated_request = nullptr;  ///< The first since the newest response, if there is one.
  bool estimated_exchange = false;              ///< A broker has responded to a request.

  // What the capture lacks. Arrays are by Side.
  bool lost[2] = {false, false};
  bool lossy = false;                    ///< It lacks bytes since the last response.
  bool server_seen = false;              ///< It has the server's direction.
  std::uint64_t last_whole[2] = {0, 0};  ///< The packet in which the newest whole message begins, or 0.
  std::uint64_t next_serial = 0;
  std::uint64_t first_sure = 0;  ///< It may lack the responses to earlier requests.

  // TCP. Arrays are by direction.
  bool segments = false;    ///< The source has packets. Without them, the following members are not known.
  bool from_syn = false;    ///< The capture has both streams from their first byte.
  bool any_syn = false;     ///< It was opened during the capture.
  bool bare_acks = false;   ///< The capture has an acknowledgement of data that has no data itself.
  bool refused = false;     ///< A SYN has got a RST.
  std::int8_t closer = -1;  ///< The direction of the first FIN or RST.
  End end[2] = {End::open, End::open};
  Stamp ended[2];
  std::uint64_t closing_ack = 0;      ///< The offset that the first FIN or RST acknowledges, or 0.
  Stamp opened, last;                 ///< The first and the newest packet.
  std::int64_t active_ns = never_ns;  ///< Of the newest data or SYN before either side closed it.
  std::int64_t handshake_ns = 0;      ///< From the SYN to its reply, unless the SYN was retransmitted.
  Wake wake;
  Flow flows[2];
  Opening opening;

  [[nodiscard]] int direction_of(Side side) const noexcept {
    const int of_client = std::max(info->client_direction, 0);
    return side == Side::client ? of_client : 1 - of_client;
  }
  [[nodiscard]] const Flow& flow(Side side) const noexcept { return flows[direction_of(side)]; }
  /// From the capture point to the server and back, without any queueing. 0 if it is not known.
  [[nodiscard]] std::int64_t round_trip_ns() const noexcept {
    const std::int64_t least_ns = flow(Side::client).least_round_trip_ns;
    return std::max(handshake_ns, least_ns == INT64_MAX ? 0 : least_ns);
  }
  /// Outstanding::awaited(), or the estimated request.
  [[nodiscard]] std::span<const Exchange* const> awaited_or_estimated() const noexcept {
    return estimated_request != nullptr ? std::span(&estimated_request, 1) : outstanding.awaited();
  }
  /// Whether the server closed the connection instead of replying to a SASL token.
  [[nodiscard]] bool login_dropped() const noexcept {
    return login && !lost[0] && !lost[1] && closer == direction_of(Side::server) && login->failed(ended[closer]);
  }
  /// How long the broker may take on purpose: for data to arrive, or for the members of a group to join.
  [[nodiscard]] std::int64_t allowed_wait_ms(const Exchange& request) const noexcept {
    constexpr std::int32_t default_rebalance_ms = 300'000;  // max.poll.interval.ms
    if (request.api_key != api_key::join_group && request.api_key != api_key::sync_group)
      return request.wait_ns / 1'000'000;
    return rebalance_ms > 0 ? rebalance_ms : default_rebalance_ms;
  }
  /// Whether the client has advertised a zero window since this time, so that responses had to wait for it.
  [[nodiscard]] bool client_stopped_reading(std::int64_t since_ns) const noexcept {
    const Flow& own = flow(Side::client);
    return own.troubles && own.troubles->zero_windows > 0 &&
           (own.window_closed || own.troubles->window_closed_ns >= since_ns);
  }
  [[nodiscard]] End how_ended(Side side) const noexcept { return end[direction_of(side)]; }
  /// Whether either side has closed it.
  [[nodiscard]] bool is_ended() const noexcept { return end[0] != End::open || end[1] != End::open; }
  /// Whether the side that closed has acknowledged something that the capture lacks, which may be the other's FIN.
  [[nodiscard]] bool may_lack_earlier_close() const noexcept {
    return closer >= 0 && closing_ack > flows[1 - closer].next;
  }
  [[nodiscard]] bool in_clear() const noexcept { return !tls; }
  /// The client's "ip:port", from the PROXY header if there is one.
  [[nodiscard]] std::string_view client() const noexcept {
    return info->proxied.empty() ? info->client : info->proxied;
  }
  /// The sender of the PROXY header, or "".
  [[nodiscard]] std::string_view proxy() const noexcept {
    return info->proxied.empty() ? std::string_view() : info->client;
  }
  [[nodiscard]] std::string_view server() const noexcept { return info->server; }
  [[nodiscard]] std::string_view client_host() const noexcept { return without_port(client()); }
  /// Whether the receiver has not acknowledged the bytes of this gap so far.
  [[nodiscard]] bool is_unacknowledged(const Gap& gap) const noexcept {
    const Flow& sent = flow(gap.from);
    return !gap.cut && sent.stall && sent.stall->hole && gap.at.time_ns >= sent.stall->first.time_ns;
  }
  /// Whether the receiver surely lacks them too.
  /// The capture is assumed to have dropped all other gaps. `lostBytes` in JSON includes both kinds.
  [[nodiscard]] bool network_lost(const Gap& gap, std::int64_t now_ns) const noexcept {
    constexpr std::int64_t in_flight_ns = 1'000'000'000;  // Until then, an acknowledgement may still be on its way.
    return is_unacknowledged(gap) && flow(gap.from).stuck_ns(now_ns) >= in_flight_ns;
  }
  /// A request waits until now, or until the server closed the connection.
  [[nodiscard]] std::int64_t waited_until_ns(std::int64_t now_ns) const noexcept {
    return how_ended(Side::server) == End::open ? now_ns : std::min(now_ns, ended[direction_of(Side::server)].time_ns);
  }
  /// When a working broker would have responded to the oldest request.
  [[nodiscard]] std::int64_t due_ns(const Exchange& oldest) const noexcept {
    return std::min(std::max(oldest.sent_ns, free_ns) + oldest.wait_ns, -never_ns);
  }
};

template <class T>
using PerConnection = Slot<Connection, T>;

/// Where and when something happened. Records derive from it.
struct Origin {
  const Connection& connection;
  const Client* client;  ///< Null if it is not known.
  const Server* server;  ///< Likewise.
  Stamp at;              ///< By the model's clock.
};

}  // namespace kparse::model
