// SPDX-License-Identifier: MIT
#include <string>

#include "checks/lint/text/telling.h"
#include "protocol/dump/payload.h"
#include "stream/frame/sasl_mechanism.h"

namespace kparse::lint::kp_sasl_closed {
namespace {

constexpr std::string_view instead[] = {"KP-SASL-RAW",   "KP-SASL-GSSAPI-RAW", "KP-SASL-MECH",
                                        "KP-SASL-STATE", "KP-VER-DROPPED",     "KP-SASL-FAIL"};

class Closed final : public Rule {
 public:
  using Rule::Rule;

  void on_sasl(const Conn& c, const SaslToken& token) override {
    State& s = state_[c];
    if (token.frame.from != Side::client || !s.mechanism.empty()) return;
    s.mechanism = mechanism_of(token);
    s.user = sasl_user(s.mechanism, token.frame.data).substr(0, max_user);
  }

  void on_close(const Conn& c, const Stamp& /*at*/) override {
    if (!c.login_dropped()) return;
    const State& s = state_[c];
    const std::string& mechanism = c.login->bare() ? s.mechanism : c.mechanism;
    const std::string& user = c.login->bare() ? s.user : c.user;
    const std::string cause = mechanism + ' ' + user;
    hit({.api = c.login->bare() ? "" : "SaslAuthenticate", .cause = cause, .at = &c.login->token_at()}, [&](Text& t) {
      t << "The SASL ";
      if (!mechanism.empty()) t << Quoted{mechanism} << " ";
      t << "token ";
      if (!user.empty()) t << "of " << Quoted{user} << " ";
      t << "from " << who(c) << " to " << c.server() << " got no reply: " << close_text(c, Side::server) << ".";
    });
  }

 private:
  static constexpr std::size_t max_user = 256;
  struct State {
    std::string mechanism, user;  ///< From the first bare token.
  };

  PerConnection<State> state_{model()};
};

}  // namespace

KPARSE_RULE(Closed, Needs::packets, .id = "KP-SASL-CLOSED", .severity = Severity::error, .scope = RuleScope::connection,
            .condition =
                "The server closes or resets the connection after a client's SASL token, bare or in "
                "SaslAuthenticate, without replying to it. Not reported if bytes are missing.",
            .why =
                "After SaslHandshake v0, this is the only way in which a broker can reject credentials. Some "
                "proxies and gateways do the same after SaslAuthenticate. The client reports only a disconnect.",
            .fix =
                "See the server's log. A common reason is a failed login, so check the credentials and the encoding "
                "of the token. With SaslHandshake v1, a Kafka broker returns the reason.",
            .example =
                "The SASL SCRAM-SHA-256 token of alice from 10.0.0.1:50000 (\"craft\") to 10.0.0.9:9092 got no reply: "
                "the connection was closed from the server's address.",
            .sources = "KIP-43; KIP-152", .instead = instead);

}  // namespace kparse::lint::kp_sasl_closed
