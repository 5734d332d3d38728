// SPDX-License-Identifier: MIT
#include "kparse/api_key.h"
#include "checks/lint/errors/broker_messages.h"
#include "checks/lint/engine/rule.h"
#include "model/error_code.h"

namespace kparse::lint::kp_sasl_fail {
namespace {

class SaslFail final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void begin_request(const Conn&, const Request& r) override { messages_.remember_secrets(r); }

  void end_response(const Conn& c, const Response& r, const Error&) override {
    if (r.api_key != api_key::sasl_authenticate || !r.matched || !r.known || r.body.size() < 2) return;
    if (load_be<std::int16_t>(r.body.data()) != error_code::sasl_authentication_failed) return;
    const std::string cause = c.mechanism + ' ' + c.user;
    hit({.cause = cause}, [&](Text& t) {
      t << c.server() << " refused to authenticate ";
      if (c.user.empty()) {
        t << c.client();
      } else {
        t << Quoted{c.user};
      }
      t << " (" << Quoted{c.mechanism.empty() ? "unknown mechanism" : c.mechanism} << ")."
        << messages_.quote({error_code::sasl_authentication_failed, no_node, {}, -1, {}});
    });
  }

 private:
  BrokerMessages messages_{desk_};
};

}  // namespace

KPARSE_RULE(SaslFail, Needs::exchange,
            .id = "KP-SASL-FAIL", .severity = Severity::error, .scope = RuleScope::connection,
            .condition = "A SaslAuthenticate response has SASL_AUTHENTICATION_FAILED (58).",
            .why = "The broker rejects the credentials or the form of the SASL message, and closes the connection.",
            .fix = "Check the credentials, and in a new client the encoding of its SASL messages.",
            .example = "10.0.0.9:9092 refused to authenticate alice (SCRAM-SHA-256). The broker says \"Authentication "
                       "failed during authentication due to invalid credentials with SASL mechanism SCRAM-SHA-256\".",
            .sources = "KIP-152; kaf#212");

}  // namespace kparse::lint::kp_sasl_fail
