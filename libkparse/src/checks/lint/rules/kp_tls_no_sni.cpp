// SPDX-License-Identifier: MIT
#include "checks/lint/connections/tls_handshakes.h"

namespace kparse::lint::kp_tls_no_sni {
namespace {

class NoServerName final : public TlsHandshakeRule {
 public:
  using TlsHandshakeRule::TlsHandshakeRule;

 private:
  void judge(const FailedHandshake& h, TlsFault fault) override {
    if (fault != TlsFault::no_server_name) return;
    hit({.cause = h.witness.server, .witness = &h.witness, .stable_cause = ""}, [&](Text& t) {
      t << "The TLS ClientHello from " << h.witness.client << " to " << h.witness.server
        << " has no server name (SNI), and "
        << (h.alert.empty() ? close_text(Side::server, h.reset) : "it got the alert " + h.alert) << ".";
    });
  }
};

}  // namespace

KPARSE_RULE(NoServerName, Needs::packets, .id = "KP-TLS-NO-SNI", .severity = Severity::error,
            .scope = RuleScope::connection,
            .condition =
                "A server rejects a ClientHello without a server name by a reset, a close or an alert, and "
                "accepts no such hello in the capture. The address must accept a hello with a name, "
                "have port 443, or send the alert unrecognized_name.",
            .why =
                "An ingress, load balancer or cloud service may pick the broker by the server name (SNI), and drop "
                "a connection without one. The client reports only a disconnect.",
            .fix =
                "Connect by host name and not by IP address, in bootstrap.servers and in advertised.listeners. If "
                "the client does, enable SNI in its TLS settings or update it. Keep TLS turned on.",
            .example =
                "The TLS ClientHello from 10.0.0.1:50001 to 10.0.0.9:9093 has no server name (SNI), and the "
                "connection was reset from the server's address.",
            .sources = "RFC 6066, section 3");

}  // namespace kparse::lint::kp_tls_no_sni
