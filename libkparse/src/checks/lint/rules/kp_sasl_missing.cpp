// SPDX-License-Identifier: MIT

#include "kparse/api_key.h"
#include "checks/lint/connections/refusal.h"
#include "checks/lint/text/telling.h"

namespace kparse::lint::kp_sasl_missing {
namespace {

constexpr std::string_view instead[] = {"KP-VER-RANGE", "KP-VER-DROPPED"};

bool before_login(std::int16_t key) {
  return key == api_key::sasl_handshake || key == api_key::api_versions || key == api_key::sasl_authenticate;
}

class SaslMissing final : public AdvertisedRule {
 public:
  using AdvertisedRule::AdvertisedRule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void advertised(const Conn& c, const Ranges& r) override { refusals_.advertised(c.server(), r); }

  void end_response(const Conn& c, const Response& r, const Error& e) override {
    AdvertisedRule::end_response(c, r, e);
    if (!r.matched) return;
    refusals_.answered(c.server(), r.api_key, r.version);
    if (!refusals_.complete()) desk_.look_anew();  // all that finds no place is counted
    if (before_login(r.api_key) || c.sasl_seen) return;
    State& s = state_[c];
    if (s.answered) return;
    s.answered = true;
    if (bool* const sure = open_.get(std::string(c.server()), room_for_open_)) *sure = *sure || c.from_syn;
  }

  // A broker closes as well on a body that it can't read.
  void end_request(const Conn& c, const Request& r, const Error& e) override {
    if (e && r.known && !c.sasl_seen) state_[c].unreadable = true;
  }

  void on_unanswered(const Conn& c, const Asked& a) override {
    if (before_login(a.api_key) || c.sasl_seen) return;
    State& s = state_[c];
    if (!s.asked && !s.answered) s.asked = std::make_unique<Asked>(a);
  }

  void on_close(const Conn& c, const Stamp&) override {
    const State* const s = state_.find(c);
    if (s && s->asked && s->asked->api && !s->answered && !s->unreadable && c.responses >= desk_.habits(c).malformed_until &&
        !c.sasl_seen && c.from_syn && !c.lost[0] && !c.lost[1] &&
        ended_first(c, Side::server) && !refusals_.likely(c, *s->asked)) {
      std::string key(c.server());
      (key += '\n') += c.client_host();
      (key += '\n') += c.client_id;
      if (Suspect* const k = suspects_.get(key, room_for_suspects_); k && k->connections++ == 0) {
        k->api = s->asked->api->name;
        k->reset = c.how_ended(Side::server) == End::rst;
        k->witness = witness_of(c, s->asked->first);
      }
    }
  }

  void on_finish(const Stamp&) override {
    if (room_for_open_.left_out() > 0) return;   // any of them may be open
    for (auto& [key, k] : suspects_) {
      // Who lacks SASL tries again and again; one close may have any cause.
      if (const bool* const sure = open_.find(k.witness.server); sure && (*sure || k.connections < 2)) continue;
      if (!refusals_.servers().find(k.witness.server, api_key::sasl_handshake)) continue;
      hit({.api = k.api, .cause = k.witness.server, .witness = &k.witness, .count = k.connections,
           .stable_cause = ""}, [&, &k = k](Text& t) {
        t << k.api << " from " << who(k.witness) << " to " << k.witness.server
          << ", sent without SASL authentication, got no response: " << close_text(Side::server, k.reset) << ".";
      });
    }
  }

 private:
  struct State {
    std::unique_ptr<Asked> asked;  ///< the first that has no answer
    bool answered = false, unreadable = false;
  };
  struct Suspect {
    std::string_view api;
    std::uint64_t connections = 0;
    bool reset = false;
    Witness witness;
  };
  Refusals refusals_{*this};
  Room room_for_open_{*this, "servers without SASL"};
  ExpiringRoom room_for_suspects_{*this, "rejected clients"};
  Bounded<std::string, bool> open_;  ///< servers that answer without SASL; false: it may have been before the capture
  PerConnection<State> state_{model()};
  Bounded<std::string, Suspect> suspects_;
};

}  // namespace

KPARSE_RULE(
    SaslMissing, Needs::packets, .id = "KP-SASL-MISSING", .severity = Severity::error, .scope = RuleScope::connection,
    .condition =
        "On a connection captured from its SYN, the client sends a request other than ApiVersions without any SASL "
        "exchange, and the server closes the connection without responding. The server must advertise SaslHandshake "
        "and support the request's version, and must not have served such a request without SASL on any other "
        "connection. Once the client has been disconnected twice, connections older than the capture are ignored for "
        "that test.",
    .why = "A listener that requires SASL closes such a connection without an error code.",
    .fix =
        "If the listener requires SASL, set security.protocol=SASL_PLAINTEXT or SASL_SSL and sasl.* in the client, or "
        "use another listener. Otherwise see the broker's log.",
    .example =
        "Metadata from 10.0.0.1:50000 (\"billing\") to 10.0.0.9:9092, sent without SASL authentication, got no "
        "response: the connection was closed from the server's address.",
    .sources = "aiokafka#753; franz-go#16; brod#516", .instead = instead);

}  // namespace kparse::lint::kp_sasl_missing
