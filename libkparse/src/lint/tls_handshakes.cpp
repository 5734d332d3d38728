// SPDX-License-Identifier: MIT
#include "lint/tls_handshakes.h"

#include <algorithm>
#include <utility>

#include "lint/telling.h"
#include "model/brokers.h"

namespace kparse::lint {
namespace {

constexpr std::uint64_t change_cipher_spec = 6;  ///< Bytes.

/// An encrypted TLS 1.3 alert has 24 bytes, or 40 with Java's padding. A Finished message has at least 58.
bool has_size_of_tls13_alert(std::uint64_t bytes) noexcept { return bytes == 24 || bytes == 40; }

/// The alerts with which servers and proxies reject a ClientHello that has no server name.
bool may_mean_missing_name(std::string_view alert) noexcept {
  return alert == "handshake_failure" || alert == "internal_error" || alert == "access_denied" ||
         alert == "missing_extension" || alert == "illegal_parameter";
}

}  // namespace

void TlsHandshakeRule::on_other(const Conn& c, Side from, std::string_view what, const Stamp& at) {
  if (what == "TLS" && from == Side::client) begun_[c] = at;
}

void TlsHandshakeRule::learn(const Conn& c, const TlsInfo& tls, const State& state) {
  const bool older_than_capture = !c.any_syn && tls.why() == TlsSealed::noHandshake && state.flight_count >= 2;
  const bool server_alert = !tls.alert.empty() && tls.alert_from_server;
  if (tls.version == 0 && !older_than_capture && !server_alert) return;
  Address* const address = addresses_.get(std::string(c.server()), room_for_addresses_);
  if (address == nullptr) return;
  address->speaks_tls = true;
  if (tls.version != 0 && !tls.sni.empty()) address->accepts_name = true;
  if (tls.version != 0 && tls.sni.empty() && !tls.fingerprint.empty()) address->accepts_no_name = true;
}

/// TLS 1.3 encrypts the alerts that follow the ServerHello. Without the secrets, only their size and place show them.
bool TlsHandshakeRule::find_encrypted_alert(const Conn& c, const State& state, FailedHandshake& handshake) {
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
         state.fourth_ns - state.third_ns < at_once_ns && ended_first(c, Side::server);
}

void TlsHandshakeRule::on_close(const Conn& c, const Stamp& /*at*/) {
  const State& state = c.opening;
  const Stamp* const begun = begun_.find(c);
  const TlsInfo* const tls = c.info->tls;
  if (tls == nullptr) return;
  learn(c, *tls, state);
  // Once the server has sent application data, the handshake has succeeded.
  if (begun == nullptr || tls->server.opened > 0) return;
  const int server = c.direction_of(Side::server);
  const bool no_data = state.end[static_cast<std::size_t>(server)] == 0;
  FailedHandshake h;
  h.server_hello = tls->version != 0;
  h.server_silent = !h.server_hello && (tls->alert.empty() ? no_data || tls->client.why == TlsSealed::noAnswer
                                                           : no_data && !tls->alert_from_server);
  if (h.server_silent) {
    // An alert of the client is then only its reaction.
    if (!c.is_ended() || !c.from_syn || c.lost[0] || c.lost[1]) return;
    h.by_server = ended_first(c, Side::server);
    h.reset = h.by_server && c.how_ended(Side::server) == End::rst;
  } else if (!tls->alert.empty()) {
    h.alert = tls->alert;
    h.by_server = tls->alert_from_server;
  } else if (find_encrypted_alert(c, state, h)) {
    h.encrypted_alert = true;
  } else {
    return;
  }
  if (!room_for_failures_.beside(failures_.size())) return;
  h.witness = witness_of(c, *begun);
  h.server_name = tls->sni;
  h.lacks_name = tls->sni.empty() && !tls->fingerprint.empty();
  failures_.push_back(std::move(h));
}

TlsFault TlsHandshakeRule::fault_of(const FailedHandshake& h) {
  const std::string& server = h.witness.server;
  const Address* const known = addresses_.find(server);
  const Address address = known != nullptr ? *known : Address();
  const bool https_port = server.ends_with(":443");
  if (h.server_silent && !address.speaks_tls && !(https_port && h.by_server && !brokers().has_traffic(server)))
    return brokers().is_kafka(server) && room_for_addresses_.left_out() == 0 ? TlsFault::plaintext_server
                                                                             : TlsFault::none;
  if (!brokers().may_be_kafka(server) || (h.server_silent && !h.by_server)) return TlsFault::none;
  if (h.lacks_name && h.by_server && !h.server_hello && !address.accepts_no_name) {
    if ((h.server_silent && (address.accepts_name || https_port)) || h.alert == "unrecognized_name" ||
        (address.accepts_name && may_mean_missing_name(h.alert)))
      return TlsFault::no_server_name;
  }
  return h.server_silent ? TlsFault::closed : TlsFault::alert;
}

void TlsHandshakeRule::on_finish(const Stamp& /*end*/) {
  for (const FailedHandshake& handshake : failures_) judge(handshake, fault_of(handshake));
}

}  // namespace kparse::lint
