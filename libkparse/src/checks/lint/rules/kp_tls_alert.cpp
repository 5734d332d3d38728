// SPDX-License-Identifier: MIT
#include <algorithm>

#include "checks/lint/connections/tls_handshakes.h"
#include "model/network/proxy_notes.h"

namespace kparse::lint::kp_tls_alert {
namespace {

struct Advice {
  std::string_view alert;
  std::string_view from_server;
  std::string_view from_client{};  ///< Empty: the same.
};

constexpr std::string_view server_distrusts =
    "check that the client sends a certificate, and that the broker's truststore has its CA";
constexpr std::string_view client_distrusts =
    "check that the client's truststore has the broker's CA, and that the certificate names this host";
constexpr std::string_view needs_certificate = "the listener requires a client certificate, so configure a keystore";
constexpr std::string_view damaged = "a message was damaged or not understood, so check for a proxy that alters TLS";

constexpr Advice advice[] = {
    {"handshake_failure", "compare the cipher suites and TLS versions of both sides, and check the broker's keystore",
     "the client rejects the broker's certificate or parameters, so check its truststore and cipher suites"},
    {"protocol_version", "the two sides have no TLS version in common, so compare ssl.enabled.protocols"},
    {"inappropriate_fallback", "the client retried with an older TLS version, so compare ssl.enabled.protocols"},
    {"insufficient_security", "the client's cipher suites are too weak, so compare ssl.cipher.suites",
     "the broker's cipher suite or key is too weak for the client"},
    {"unknown_ca", "add the CA of the client's certificate to the broker's truststore",
     "add the CA of the broker's certificate to the client's truststore"},
    {"bad_certificate", server_distrusts, client_distrusts},
    {"certificate_unknown", server_distrusts, client_distrusts},
    {"unsupported_certificate", "check the key type and extended key usage of the client's certificate",
     "check the key type and extended key usage of the broker's certificate"},
    {"certificate_expired", "renew the client's certificate, or correct the broker's clock",
     "renew the broker's certificate, or correct the client's clock"},
    {"certificate_revoked", "replace the client's certificate", "replace the broker's certificate"},
    {"bad_certificate_status_response", "check the OCSP response for the certificate"},
    {"certificate_required", needs_certificate},
    {"no_certificate", needs_certificate},
    {"unrecognized_name",
     "the server does not know the server name (SNI), so check the host name that the client uses"},
    {"access_denied", "the server's access rules reject this client", "the client's access rules reject this server"},
    {"no_application_protocol",
     "the two sides have no ALPN protocol in common, so check that this is a Kafka listener"},
    {"decrypt_error", "a signature is wrong, so check that the client's key matches its certificate",
     "a signature is wrong, so check the broker's key and certificate chain, and the client's truststore"},
    {"internal_error", "check the server's log and its keystore", "check the client's log and its key and truststore"},
    {"bad_record_mac", damaged},
    {"decode_error", damaged},
    {"record_overflow", damaged},
    {"unexpected_message", damaged},
};

std::string_view advice_for(const FailedHandshake& h) {
  if (h.encrypted_alert)
    return h.by_server ? "--keylog shows which, and a common reason is a missing or rejected client certificate"
                       : "--keylog shows which, and a common reason is a rejected broker certificate";
  // In TLS 1.2, this is how a server rejects an empty client certificate.
  if (h.alert == "handshake_failure" && h.by_server && h.server_hello) return server_distrusts;
  const Advice* const found = std::ranges::find(advice, h.alert, &Advice::alert);
  if (found == std::end(advice)) return "compare the TLS settings of both sides, and check the sender's log";
  return h.by_server || found->from_client.empty() ? found->from_server : found->from_client;
}

class Alert final : public TlsHandshakeRule {
 public:
  Alert(Desk& desk, const RuleInfo& info, const double* values) : TlsHandshakeRule(desk, info, values) {
    model().listen<&Alert::on_proxy_failure>(this);
  }

 private:
  void on_proxy_failure(const model::BrokerTlsFailed& f) {
    if (f.connection.responses > 0 || f.reason.find("alert") == std::string_view::npos) return;
    const std::string cause = "proxy " + std::string(f.connection.server());
    hit({.cause = cause, .at = &f.at, .stable_cause = "proxy"}, [&](Text& t) {
      t << "The server " << f.connection.server() << " ended the TLS handshake of kparse proxy ("
        << Quoted{f.reason, 200}
        << "): if the listener requires a client certificate, check the proxy's --cert and --key.";
    });
  }

  void judge(const FailedHandshake& h, TlsFault fault) override {
    if (fault != TlsFault::alert) return;
    const Witness& w = h.witness;
    const std::string_view sender = name_of_side(h.by_server ? Side::server : Side::client);
    const std::string kind = std::string(sender) + ' ' + (h.encrypted_alert ? "encrypted" : h.alert);
    const std::string cause = kind + ' ' + w.server;
    hit({.cause = cause, .witness = &w, .stable_cause = kind}, [&](Text& t) {
      t << "The " << sender << " " << (h.by_server ? w.server : w.client) << " ended the TLS handshake with ";
      if (h.encrypted_alert) {
        t << "an encrypted alert";
      } else {
        t << (h.alert.starts_with("alert ") ? "" : "the alert ") << h.alert;
      }
      t << ": " << advice_for(h) << ".";
    });
  }
};

}  // namespace

KPARSE_RULE(Alert, Needs::packets, .id = "KP-TLS-ALERT", .severity = Severity::error, .scope = RuleScope::connection,
            .condition =
                "Either side sends a fatal TLS alert before the server has sent application data. TLS 1.3 "
                "encrypts the alerts after the ServerHello: without a key log they are recognised by their "
                "size and place, and cannot be named. In a capture with Kafka traffic, other servers on "
                "port 8443 or below 1024 are not checked. Also reported if a broker sends kparse proxy such an alert.",
            .why = "The TLS handshake fails, so the client cannot send any request.",
            .fix =
                "See the log of the side that sent the alert, which has the exact reason (in Java, with "
                "-Djavax.net.debug=ssl:handshake).",
            .example =
                "The server 10.0.0.9:9093 ended the TLS handshake with the alert protocol_version: the two sides have "
                "no TLS version in common, so compare the enabled TLS versions (ssl.enabled.protocols in Java).",
            .sources = "RFC 8446, section 6; RFC 5246, section 7.2");

}  // namespace kparse::lint::kp_tls_alert
