// SPDX-License-Identifier: MIT
#include "protocol/decode/read_fields.h"
#include "kparse/api_key.h"
#include "kparse/node.h"
#include "checks/lint/engine/rule.h"

namespace kparse::lint::kp_sasl_mech {
namespace {

constexpr std::int16_t unsupported_mechanism = 33;

class SaslMechanism final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void begin_request(const Conn& c, const Request& r) override {
    if (r.api_key == api_key::sasl_handshake && r.known && r.header_whole)
      asked_[c] = text(read_field(request_.require(*r.api->request, r.version), r.body).bytes).substr(0, 64);
  }

  void end_response(const Conn& c, const Response& r, const Error&) override {
    if (r.api_key != api_key::sasl_handshake || !r.matched || !r.known || r.body.size() < 2) return;
    if (load_be<std::int16_t>(r.body.data()) != unsupported_mechanism) return;
    const std::string* const asked = asked_.find(c);
    const std::string mechanism = asked ? *asked : std::string("?");
    hit({.cause = mechanism}, [&](Text& t) {
      std::string offered;
      (void)read_fields(response_.require(*r.api->response, r.version), r.body, [&offered](const FieldValue& name) {
        if (offered.size() + name.bytes.size() < 500) offered.append(offered.empty() ? "" : ", ").append(text(name.bytes));
      });
      t << c.server() << " does not offer SASL mechanism " << Quoted{mechanism} << "; it offers "
        << Quoted{offered.empty() ? "none" : offered, 200} << ".";
    });
  }

 private:
  ProgramSet request_{interest_in({node::sasl_handshake_request::mechanism})};
  ProgramSet response_{interest_in({node::sasl_handshake_response::mechanisms})};
  PerConnection<std::string> asked_{model()};
};

}  // namespace

KPARSE_RULE(SaslMechanism, Needs::exchange, .id = "KP-SASL-MECH", .severity = Severity::error,
            .scope = RuleScope::connection, .condition = "A SaslHandshake response has UNSUPPORTED_SASL_MECHANISM "
                                                         "(33).",
            .why = "Authentication cannot start.",
            .fix = "Set sasl.mechanism to one that the broker offers, or enable the client's mechanism on the "
                   "listener.",
            .example = "10.0.0.9:9092 does not offer SASL mechanism PLAIN; it offers SCRAM-SHA-256, SCRAM-SHA-512.",
            .sources = "kaf#212; KIP-43");

}  // namespace kparse::lint::kp_sasl_mech
