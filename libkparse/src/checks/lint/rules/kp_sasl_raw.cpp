// SPDX-License-Identifier: MIT
#include <string>

#include "checks/lint/text/telling.h"
#include "kparse/api_key.h"
#include "stream/frame/sasl_mechanism.h"

namespace kparse::lint::kp_sasl_raw {
namespace {

class RawToken final : public Rule {
 public:
  using Rule::Rule;

  [[nodiscard]] Hooks skips(Routine /*routine*/) const noexcept override { return all_hooks; }

  void begin_request(const Conn& c, const Request& r) override {
    if (State* const state = state_.find(c)) state->mechanism = {};  // The server let the client go on.
    if (r.api_key == api_key::sasl_handshake) state_[c].handshake_version = r.version;
  }

  void on_sasl(const Conn& c, const SaslToken& token) override {
    State& state = state_[c];
    if (token.frame.from != Side::client) {
      state.mechanism = {};
      return;
    }
    if (std::exchange(state.had_token, true) || !token.mechanism.empty() || state.handshake_version == 0) return;
    // The capture may lack the handshake.
    const bool from_start = c.flow(Side::client).syn;
    if (c.lost[static_cast<std::size_t>(Side::client)] || (state.handshake_version < 0 && !from_start)) return;
    state.mechanism = mechanism_of(token);
    state.at = token.frame.first;
  }

  void on_close(const Conn& c, const Stamp& /*at*/) override {
    const auto* const taken = state_.find(c);
    if (!taken || taken->mechanism.empty()) return;
    const State& state = *taken;
    hit({.cause = state.mechanism, .conn = &c, .at = &state.at}, [&](Text& t) {
      t << who(c) << " sends a bare SASL " << state.mechanism << " token ";
      if (state.handshake_version < 0) {
        t << "without SaslHandshake, and no reply was captured.";
      } else {
        t << "after SaslHandshake v" << state.handshake_version << ", which requires SaslAuthenticate requests.";
      }
    });
  }

 private:
  struct State {
    std::int16_t handshake_version = -1;
    bool had_token = false;
    std::string mechanism;  ///< Of a bare token that the server has not accepted.
    Stamp at;
  };
  PerConnection<State> state_{model()};
};

}  // namespace

KPARSE_RULE(RawToken, Needs::packets, .id = "KP-SASL-RAW", .severity = Severity::error, .scope = RuleScope::connection,
            .condition =
                "A client sends a PLAIN, SCRAM or OAUTHBEARER token without a Kafka header, either with no "
                "SaslHandshake before it on a connection captured from its SYN, or after SaslHandshake v1. "
                "Not reported if the server accepts it. The token is never printed.",
            .why =
                "Brokers accept bare tokens of these mechanisms only after SaslHandshake v0. Otherwise they close "
                "the connection without an error code, whatever the credentials.",
            .fix =
                "Turn the SASL handshake on in the client (Net.SASL.Handshake in Sarama), or update the client. "
                "After SaslHandshake v1, it must send each token in a SaslAuthenticate request.",
            .example = "10.0.0.1:50000 sends a bare SASL PLAIN token without SaslHandshake, and no reply was captured.",
            .sources = "KIP-43; KIP-152; RFC 4616");

}  // namespace kparse::lint::kp_sasl_raw
