// SPDX-License-Identifier: MIT
#include "kparse/api_key.h"
#include "checks/lint/text/telling.h"

namespace kparse::lint::kp_sasl_v0 {
namespace {

class SaslV0 final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void end_response(const Conn& c, const Response& r, const Error&) override {
    if (r.api_key != api_key::sasl_handshake || !r.matched || r.version != 0 || r.body.size() < 2) return;
    if (load_be<std::int16_t>(r.body.data()) != 0) return;
    hit({}, [&](Text& t) {
      t << who(c) << " uses SaslHandshake v0, which requires raw tokens.";
      if (const std::int16_t* const highest = highest_.find(c))
        t << (*highest > 0 ? " The server offers v1." : " The server offers no newer version.");
    });
  }

  void on_versions(const VersionsTold& range) override {
    if (range.api_key == api_key::sasl_handshake) highest_[conn()] = range.highest;
  }

 private:
  PerConnection<std::int16_t> highest_{model()};
};

}  // namespace

KPARSE_RULE(SaslV0, Needs::exchange, .id = "KP-SASL-V0", .severity = Severity::notice, .scope = RuleScope::connection,
            .condition = "A SaslHandshake v0 request succeeds. Each following SASL message is a size and a raw token, "
                         "without a Kafka header.",
            .why = "Decoders and proxies must read raw tokens until the next valid header. A wrong password closes "
                   "the connection without an error message.",
            .fix = "Use SaslHandshake v1 (KIP-152), if the server offers it.",
            .example = "10.0.0.1:50000 (\"billing\") uses SaslHandshake v0, which requires raw tokens.",
            .sources = "KIP-43; KIP-152; shotover#1574; kop#667", .healthy = true);

}  // namespace kparse::lint::kp_sasl_v0
