// SPDX-License-Identifier: MIT
#include "checks/lint/engine/rule.h"

namespace kparse::lint::kp_tls {
namespace {

bool closed(TlsSealed why) noexcept {
  return why != TlsSealed::no && why != TlsSealed::noAnswer && why != TlsSealed::plainClient && why != TlsSealed::refused;
}

class Sealed final : public Rule {
 public:
  using Rule::Rule;

  void on_other(const Conn& c, Side, std::string_view what, const Stamp& at) override {
    if (what == "TLS") begun_[c] = at;
  }

  void on_close(const Conn& c, const Stamp&) override {
    const Stamp* const begun = begun_.find(c);
    const bool both = begun && c.flows[0].segments > 0 && c.flows[1].segments > 0;
    const TlsInfo* const tls = c.info->tls;
    const bool hellos = tls && tls->why() == TlsSealed::no && tls->version != 0 && tls->alert.empty();
    if (both && tls && !tls->opened() && (hellos || closed(tls->why()))) {
      hit({.cause = c.server(), .at = begun, .stable_cause = ""}, [&](Text& t) {
        t << "Connection from " << c.client() << " to " << c.server() << " uses ";
        const std::string version = tls_version_text(tls->version);
        t << (version.empty() ? std::string_view("TLS") : std::string_view(version));
        if (!tls->sni.empty()) t << " (" << Quoted{tls->sni} << ")";
        if (hellos) {
          t << "; the capture has only its handshake.";
        } else if (tls->why() == TlsSealed::noSecret && tls->fingerprint.empty()) {
          t << "; it is older than the capture, and needs a key log that began before it.";
        } else if (tls->why() == TlsSealed::noSecret) {
          t << "; it cannot be decrypted without a key log.";
        } else {
          t << "; it cannot be decrypted: " << reason_of(tls->why()) << ".";
        }
      });
    }
  }

 private:
  PerConnection<Stamp> begun_{model()};
};

}  // namespace

KPARSE_RULE(Sealed, Needs::packets, .id = "KP-TLS", .severity = Severity::info, .scope = RuleScope::connection,
            .condition = "Both directions of a connection use TLS, and none of it can be decrypted: the secrets are "
                         "unknown or do not match.",
            .why = "The encrypted traffic is not counted anywhere else in the output.",
            .fix = "Pass --keylog FILE (SSLKEYLOGFILE format), or use a pcapng file with embedded secrets.",
            .example = "Connection from 10.0.0.1:50000 to 10.0.0.9:9093 uses TLS 1.3; it cannot be decrypted without "
                       "a key log.",
            .sources = "codecentric.de; kapturekafka.dev", .healthy = true);

}  // namespace kparse::lint::kp_tls
