// SPDX-License-Identifier: MIT
#include "stream/frame/sasl_mechanism.h"
#include "kparse/api_key.h"
#include "protocol/dump/payload.h"
#include "checks/lint/text/telling.h"
#include "model/network/proxy_notes.h"

namespace kparse::lint::kp_sasl_plaintext {
namespace {

bool readable(std::string_view mechanism) { return mechanism == "PLAIN" || mechanism == "OAUTHBEARER"; }

class SaslPlaintext final : public Rule {
 public:
  using Rule::Rule;

  void on_sasl(const Conn& c, const SaslToken& t) override {
    const std::string_view mechanism = mechanism_of(t);
    if (t.frame.from != Side::client || !readable(mechanism) || t.frame.data.empty()) return;
    say(c, mechanism, sasl_user(mechanism, t.frame.data), t.frame.first);
  }

  // Of a raw token it comes too, with the request after it.
  void on_principal(const PrincipalSeen& p) override {
    const Request* const r = frames().request;
    if (r && r->api_key == api_key::sasl_authenticate && readable(p.mechanism))
      say(conn(), p.mechanism, p.user, r->frame.first);
  }

 private:
  void say(const Conn& c, std::string_view mechanism, std::string_view user, const Stamp& at) {
    if (!notes_.was_unencrypted(c)) return;
    const std::string cause = std::string(mechanism) + ' ' + std::string(user);
    hit({.cause = cause, .conn = &c, .at = &at}, [&](Text& t) {
      if (user.empty()) {
        t << who(c);
      } else {
        t << Quoted{user};
      }
      t << " authenticates with " << mechanism << " without TLS: anyone on the network path can read the secret.";
    });
  }

  const model::ProxyNotes& notes_ = model().part<model::ProxyNotes>();
};

}  // namespace

KPARSE_RULE(SaslPlaintext, WithContent{Needs::traffic},
            .id = "KP-SASL-PLAINTEXT", .severity = Severity::warning,
            .scope = RuleScope::connection,
            .condition = "A PLAIN or OAUTHBEARER token, raw or in SaslAuthenticate, is readable because the "
                         "connection does not use TLS. The secret itself is never printed.",
            .why = "Anyone who can capture the traffic can log in with it.", .fix = "Use SASL_SSL, or SCRAM.",
            .example = "alice authenticates with PLAIN without TLS: anyone on the network path can read the secret.",
            .sources = "RFC 4616; RFC 7628; shotover#1574", .healthy = true);

}  // namespace kparse::lint::kp_sasl_plaintext
