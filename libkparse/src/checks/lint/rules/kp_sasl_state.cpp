// SPDX-License-Identifier: MIT
#include "kparse/api_key.h"
#include "checks/lint/errors/broker_messages.h"
#include "checks/lint/text/telling.h"
#include "model/error_code.h"

namespace kparse::lint::kp_sasl_state {
namespace {

bool lacks_handshake(const Conn& c) noexcept {
  return c.from_syn && !c.lost[0] && c.login && c.login->handshake_version() < 0;
}

class SaslState final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void begin_request(const Conn&, const Request& r) override { messages_.remember_secrets(r); }

  void on_error(const ErrorSeen& e) override {
    if (e.code != error_code::illegal_sasl_state || !desk_.conn()) return;
    const Subject s = subject(frames());
    hit({.cause = s.text(), .error_code = e.code}, [&](Text& t) {
      t << conn().server() << " returned ILLEGAL_SASL_STATE to " << who(conn()) << ": ";
      if (s.api_key == api_key::sasl_authenticate && lacks_handshake(conn())) {
        t << "SaslAuthenticate was sent without SaslHandshake.";
      } else if (s.api_key == api_key::sasl_handshake || s.api_key == api_key::sasl_authenticate) {
        t << "this listener does not use SASL, or does not expect it at this point.";
      } else {
        t << "the request was " << s.text() << ".";
      }
      t << messages_.quote(e);
    });
  }

 private:
  BrokerMessages messages_{desk_};
};

}  // namespace

KPARSE_RULE(SaslState, Needs::exchange, .id = "KP-SASL-STATE", .severity = Severity::error,
            .scope = RuleScope::connection,
            .condition = "A response has ILLEGAL_SASL_STATE (34), usually to SaslHandshake or SaslAuthenticate.",
            .why = "A SASL client connected to a listener without SASL, or the SASL steps came out of order.",
            .fix = "Set the client's security.protocol to match the listener. In the client, send SaslHandshake once, "
                   "and then SaslAuthenticate until the login ends.",
            .example = "10.0.0.9:9092 returned ILLEGAL_SASL_STATE to 10.0.0.1:50000 (\"billing\"): this listener does "
                       "not use SASL, or does not expect it at this point.",
            .sources = "KIP-152; Kafka's KafkaApis.handleSaslHandshakeRequest");

}  // namespace kparse::lint::kp_sasl_state
