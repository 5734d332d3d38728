// SPDX-License-Identifier: MIT
#include "checks/lint/connections/tls_handshakes.h"

#include <algorithm>
#include <utility>

#include "checks/lint/text/telling.h"
#include "model/cluster/brokers.h"

namespace kparse::lint {
namespace {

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
  const bool older_than_capture = !c.any_syn && tls.fingerprint.empty() && tls.why() != TlsSealed::no &&
                                  tls.why() != TlsSealed::plainClient && state.flight_count >= 2;
  const bool server_alert = !tls.alert.empty() && tls.alert_from_server;
  if (tls.version == 0 && !older_than_capture && !server_alert) return;
  Address* const address = addresses_.get(std::string(c.server()), room_for_addresses_);
  if (address == nullptr) return;
  address->speaks_tls = true;
  if (tls.version != 0 && !tls.sni.empty()) address->accepts_name = true;
  if (tls.version != 0 && tls.sni.empty() && !tls.fingerprint.empty()) address->accepts_no_name = true;
}

void TlsHandshakeRule::on_close(const Conn& c, const Stamp& /*at*/) {
  const State& state = c.opening;
  const Stamp* const begun = begun_.find(c);
  const TlsInfo* const tls = c.info->tls;
  if (tls == nullptr) return;
  learn(c, *tls, state);
  std::optional<model::HandshakeFailure> failure = begun != nullptr ? model::handshake_failure(c) : std::nullopt;
  if (!failure) return;
  FailedHandshake h{std::move(*failure), {}, {}};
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
