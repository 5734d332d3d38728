// SPDX-License-Identifier: MIT
#include "model/network/tls_handshake.h"

#include "kparse/tls_info.h"

namespace kparse::model {
namespace {

constexpr std::uint64_t change_cipher_spec = 6;  ///< Bytes.

/// An encrypted TLS 1.3 alert has 24 bytes, or 40 with Java's padding. A Finished message has at least 58.
bool has_size_of_tls13_alert(std::uint64_t bytes) noexcept { return bytes == 24 || bytes == 40; }

/// TLS 1.3 encrypts the alerts that follow the ServerHello. Without the secrets, only their size and place show them.
bool find_encrypted_alert(const Connection& c, const Opening& state, HandshakeFailure& handshake) {
  constexpr std::int64_t at_once_ns = 2'000'000'000;
  const TlsInfo& tls = *c.info->tls;
  if (tls.version != 0x0304 || tls.why() != TlsSealed::noSecret || tls.fingerprint.empty() || !c.is_ended())
    return false;
  // The client sends an alert in place of its Finished. The rest of the server's flight may cross it.
  const std::uint64_t after_hello =
      state.end[static_cast<std::size_t>(c.direction_of(Side::client))] - state.flights[0];
  handshake.by_server = false;
  if (has_size_of_tls13_alert(after_hello) || has_size_of_tls13_alert(after_hello - change_cipher_spec)) return true;
  // The server replies to the client's Finished with an alert, and not to a close_notify with its own.
  handshake.by_server = true;
  const bool client_closed = has_size_of_tls13_alert(state.last_of_third) || state.last_of_third == 80 ||
                             after_hello == 88 ||
                             after_hello == 104;  // ChangeCipherSpec, Finished and close_notify together
  return state.flight_count >= 4 && has_size_of_tls13_alert(state.flights[3]) && !client_closed &&
         state.end[static_cast<std::size_t>(c.direction_of(Side::server))] == state.flights[1] + state.flights[3] &&
         state.fourth_ns - state.third_ns < at_once_ns;
}

}  // namespace

std::optional<HandshakeFailure> handshake_failure(const Connection& c) {
  const Opening& state = c.opening;
  const TlsInfo* const tls = c.info->tls;
  // Once the server has sent application data, the handshake has succeeded.
  if (tls == nullptr || tls->server.opened > 0) return std::nullopt;
  const int server = c.direction_of(Side::server);
  const bool no_data = state.end[static_cast<std::size_t>(server)] == 0;
  HandshakeFailure h;
  h.server_hello = tls->version != 0;
  h.server_silent = !h.server_hello && (tls->alert.empty() ? no_data || tls->client.why == TlsSealed::noAnswer
                                                           : no_data && !tls->alert_from_server);
  if (h.server_silent) {
    // An alert of the client is then only its reaction.
    if (!c.is_ended() || !c.from_syn || c.lost[0] || c.lost[1]) return std::nullopt;
    h.by_server = c.closer == c.direction_of(Side::server);
    h.reset = h.by_server && c.how_ended(Side::server) == End::rst;
  } else if (!tls->alert.empty()) {
    h.alert = tls->alert;
    h.by_server = tls->alert_from_server;
  } else if (find_encrypted_alert(c, state, h)) {
    h.encrypted_alert = true;
  } else {
    return std::nullopt;
  }
  return h;
}

}  // namespace kparse::model
