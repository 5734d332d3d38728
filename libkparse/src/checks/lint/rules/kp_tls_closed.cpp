// SPDX-License-Identifier: MIT
#include "checks/lint/connections/tls_handshakes.h"

namespace kparse::lint::kp_tls_closed {
namespace {

class Closed final : public TlsHandshakeRule {
 public:
  using TlsHandshakeRule::TlsHandshakeRule;

 private:
  void judge(const FailedHandshake& h, TlsFault fault) override {
    if (fault != TlsFault::closed) return;
    const std::string cause = h.witness.server + ' ' + h.server_name;
    hit({.cause = cause, .witness = &h.witness, .stable_cause = ""}, [&](Text& t) {
      t << "The TLS ClientHello from " << h.witness.client << " to " << h.witness.server;
      if (!h.server_name.empty()) t << " for " << Quoted{h.server_name};
      t << " got no TLS response: " << close_text(Side::server, h.reset) << ".";
    });
  }
};

}  // namespace

KPARSE_RULE(Closed, Needs::packets, .id = "KP-TLS-CLOSED", .severity = Severity::warning,
            .scope = RuleScope::connection,
            .condition =
                "A server closes or resets a connection after the ClientHello without any TLS response. The "
                "address speaks TLS on another connection or has port 443, and a missing server name does "
                "not explain it.",
            .why =
                "The client cannot connect. Common reasons are a proxy without a route or a working broker for that "
                "server name, and a server that is stopping, refuses this client's address or has reached its "
                "connection limit.",
            .fix =
                "Compare the server name with the proxy's routes, and check the server's allow list and connection "
                "limits. Keep TLS turned on.",
            .example =
                "The TLS ClientHello from 10.0.0.1:50001 to 10.0.0.9:9093 for b.example got no TLS response: the "
                "connection was reset from the server's address.",
            .sources = "RFC 6066, section 3");

}  // namespace kparse::lint::kp_tls_closed
