// SPDX-License-Identifier: MIT
#include "kparse/api_key.h"
#include "lint/delivery.h"
#include "lint/sasl_tokens.h"
#include "lint/telling.h"

namespace kparse::lint::kp_sasl_raw {
namespace {

class RawToken final : public Rule {
 public:
  using Rule::Rule;

  [[nodiscard]] Hooks skips(Routine /*routine*/) const noexcept override { return all_hooks; }

  void begin_request(const Conn& c, const Request& r) override {
    if (r.api_key == api_key::sasl_handshake) state_[c].handshake_version = r.version;
  }

  void on_sasl(const Conn& c, const SaslToken& token) override {
    if (token.frame.from != Side::client) return;
    State& state = state_[c];
    if (std::exchange(state.had_token, true) || !token.mechanism.empty() || state.handshake_version == 0) return;
    // The capture may lack the handshake.
    const bool from_start = c.delivery->flow(c.direction_of(Side::client)).syn;
    if (c.lost[static_cast<std::size_t>(Side::client)] || (state.handshake_version < 0 && !from_start)) return;
    const std::string_view mechanism = mechanism_of(token);
    if (mechanism.empty()) return;
    hit({.cause = mechanism, .conn = &c, .at = &token.frame.first}, [&](Text& t) {
      t << who(c) << " sends a bare SASL " << mechanism << " token ";
      if (state.handshake_version < 0) {
        t << "without SaslHandshake: a broker reads it as a malformed request.";
      } else {
        t << "after SaslHandshake v" << state.handshake_version << ", which requires SaslAuthenticate requests.";
      }
    });
  }

  void on_close(const Conn& c, const Stamp& /*at*/) override { state_.erase(c); }

 private:
  struct State {
    std::int16_t handshake_version = -1;
    bool had_token = false;
  };
  ConnectionMap<State> state_;
};

}  // namespace

KPARSE_RULE(RawToken, .id = "KP-SASL-RAW", .severity = Severity::error, .scope = RuleScope::connection,
            .condition =
                "A client sends a PLAIN, SCRAM or OAUTHBEARER token without a Kafka header, either with no "
                "SaslHandshake before it on a connection captured from its SYN, or after SaslHandshake v1. "
                "The token is never printed.",
            .why =
                "Brokers accept bare tokens of these mechanisms only after SaslHandshake v0. Otherwise they close "
                "the connection without an error code, whatever the credentials.",
            .fix =
                "Turn the SASL handshake on in the client (Net.SASL.Handshake in Sarama), or update the client. "
                "After SaslHandshake v1, it must send each token in a SaslAuthenticate request.",
            .example =
                "10.0.0.1:50000 sends a bare SASL PLAIN token without SaslHandshake: a broker reads it as a "
                "malformed request.",
            .sources = "KIP-43; KIP-152; RFC 4616");

}  // namespace kparse::lint::kp_sasl_raw
