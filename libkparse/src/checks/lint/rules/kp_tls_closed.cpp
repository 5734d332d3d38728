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
      t << h.witness.server << " speaks TLS, but " << (h.reset ? "reset" : "closed")
        << " the connection without an alert after the ClientHello from " << h.witness.client;
      if (!h.server_name.empty()) t << " for " << Quoted{h.server_name};
      t << ".";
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
                "A proxy may have no route or no working broker for that server name, or the server may refuse "
                "this client's address or have reached its connection limit.",
            .fix =
                "Compare the server name with the proxy's routes, and check the server's allow list and connection "
                "limits. Keep TLS turned on.",
            .example =
                "10.0.0.9:9093 speaks TLS, but reset the connection without an alert after the ClientHello "
                "from 10.0.0.1:50001 for b.example.",
            .sources = "RFC 6066, section 3");

}  // namespace kparse::lint::kp_tls_closed
