// SPDX-License-Identifier: MIT
#include "kparse/api_key.h"
#include "checks/lint/engine/rule.h"
#include "model/core/failures.h"

namespace kparse::lint::kp_corr_reauth {
namespace {

class Reauth final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void begin_request(const Conn& c, const Request& r) override {
    if (r.api_key == api_key::api_versions || (!c.sasl_seen && c.from_syn)) return;
    State& s = state_[c];
    if (r.api_key != api_key::sasl_handshake && r.api_key != api_key::sasl_authenticate) {
      s.busy = s.busy || s.authenticated || !c.sasl_seen;  // or before the capture began
      s.again = false;
      return;
    }
    if (!s.busy || s.again) return;
    s.again = true;
    hit({}, [&](Text& t) {
      t << c.client() << " re-authenticates on an open connection";
      if (const std::int64_t ms = failures_.session_lifetime_ms(c); ms > 0) t << " (session lifetime " << ms << " ms)";
      t << ".";
    });
  }

  void end_response(const Conn& c, const Response& r, const Error& e) override {
    if (r.api_key != api_key::sasl_authenticate || !r.matched || !r.known || e || r.body.size() < 2) return;
    if (load_be<std::int16_t>(r.body.data()) != 0) return;
    state_[c].authenticated = true;
  }
  void on_sasl(const Conn& c, const SaslToken& t) override {
    if (t.frame.from == Side::server) state_[c].authenticated = true;
  }

 private:
  struct State {
    bool authenticated = false, busy = false, again = false;   ///< busy: other requests came since
  };
  const model::Failures& failures_ = model().part<model::Failures>();
  PerConnection<State> state_{model()};
};

}  // namespace

KPARSE_RULE(Reauth, Needs::traffic,
            .id = "KP-CORR-REAUTH", .severity = Severity::notice, .scope = RuleScope::connection,
            .condition = "SaslHandshake or SaslAuthenticate follows other requests on a connection that is already "
                         "authenticated (KIP-368).",
            .why = "SASL requests have their own sequence of correlation ids, which may repeat other ids. A reader "
                   "that expects one sequence mismatches the responses.",
            .fix = "Users need do nothing. In a proxy or decoder, treat SASL correlation ids as a separate sequence.",
            .example = "10.0.0.1:50000 re-authenticates on an open connection (session lifetime 2500 ms).",
            .sources = "KAFKA-9854; kafka#8471; KIP-368", .healthy = true);

}  // namespace kparse::lint::kp_corr_reauth
