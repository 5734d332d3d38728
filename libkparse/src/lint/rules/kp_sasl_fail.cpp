// SPDX-License-Identifier: MIT
#include "decode/misread.h"
#include "decode/read_fields.h"
#include "kparse/api_key.h"
#include "kparse/node.h"
#include "lint/engine/rule.h"

namespace kparse::lint::kp_sasl_fail {
namespace {

constexpr std::int16_t authentication_failed = 58;

class SaslFail final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void end_response(const Conn& c, const Response& r, const Error&) override {
    if (r.api_key != api_key::sasl_authenticate || !r.matched || !r.known || r.body.size() < 2) return;
    if (load_be<std::int16_t>(r.body.data()) != authentication_failed) return;
    const std::string cause = c.mechanism + ' ' + c.user;
    hit({.cause = cause}, [&](Text& t) {
      std::string_view message = text(read_field(message_.require(*r.api->response, r.version), r.body).bytes);
      if (message.size() > 500 || may_misplace_secret(message_, *r.api->response, r.version, r.body)) message = {};
      t << c.server() << " refused to authenticate ";
      if (c.user.empty()) {
        t << c.client();
      } else {
        t << Quoted{c.user};
      }
      t << " (" << Quoted{c.mechanism.empty() ? "unknown mechanism" : c.mechanism} << ")";
      if (!message.empty()) t << ": " << Quoted{message, 200};
      if (!message.ends_with('.')) t << ".";
    });
  }

 private:
  ProgramSet message_{interest_in({node::sasl_authenticate_response::error_message})};
};

}  // namespace

KPARSE_RULE(SaslFail, Needs::exchange,
            .id = "KP-SASL-FAIL", .severity = Severity::error, .scope = RuleScope::connection,
            .condition = "A SaslAuthenticate response has SASL_AUTHENTICATION_FAILED (58).",
            .why = "The user name, password or token is wrong. The broker then closes the connection.",
            .fix = "Check the credentials.",
            .example = "10.0.0.9:9092 refused to authenticate alice (SCRAM-SHA-256): Authentication failed during "
                       "authentication due to invalid credentials with SASL mechanism SCRAM-SHA-256.",
            .sources = "KIP-152; kaf#212");

}  // namespace kparse::lint::kp_sasl_fail
