// SPDX-License-Identifier: MIT
#include <array>

#include "checks/lint/connections/out_of_turn.h"

namespace kparse::lint::kp_corr {
namespace {

constexpr std::string_view instead[] = {"KP-ACKS0-REPLY"};

class Corr final : public OutOfTurnRule {
 public:
  using OutOfTurnRule::OutOfTurnRule;

  void late(const Conn& c, const PassedOver& p, const Response& r) override {
    hit({.cause = "reordered", .at = &p.at}, [&](Text& t) {
      t << "Response has correlation id " << p.got << ", expected " << p.asked.correlation_id << ": " << c.server()
        << " responds out of order; the response to " << api_text(p.asked.api, p.asked.api_key) << " follows in packet "
        << r.frame.first.packet << ".";
    });
  }

  void begin_response(const Conn& c, const Response& r) override {
    OutOfTurnRule::begin_response(c, r);
    State& st = state_[c];
    if (r.matched) {
      st.tokens = false;
      return;
    }
    if (!r.header_whole || st.tokens || st.odd || !c.from_syn || c.lost[0] || c.lost[1]) return;
    hit({.cause = "unknown"}, [&](Text& t) {
      t << "Response has correlation id " << r.correlation_id << ", expected ";
      if (c.outstanding.empty()) {
        t << "none";
      } else {
        t << c.outstanding.front().correlation_id;
      }
      t << ": no pending request has this id.";
    });
  }

  // Raw tokens have no id; what comes between them can't be told for sure.
  void on_sasl(const Conn& c, const SaslToken&) override { state_[c].tokens = true; }
  void on_resync(const Conn& c, Side s, std::uint64_t n) override {
    OutOfTurnRule::on_resync(c, s, n);
    state_[c].odd = true;
  }
  void on_not_a_frame(const Conn& c, const NotAFrame&) override { state_[c].odd = true; }

 private:
  struct State {
    bool tokens = false, odd = false;
  };
  PerConnection<State> state_{model()};
};

}  // namespace

KPARSE_RULE(Corr, Needs::traffic, .id = "KP-CORR", .severity = Severity::error, .scope = RuleScope::connection,
            .condition = "A response has the correlation id of a later request than the oldest pending one, whose "
                         "response arrives afterwards; or it matches no request, although the connection was captured "
                         "completely from its SYN. Not reported among raw SASL tokens, for a response to a Produce "
                         "request with acks=0, or if bytes are missing.",
            .why = "Kafka responds strictly in order on a connection. A client that sees an unexpected id closes the "
                   "connection and fails every request in flight.",
            .fix = "In a server or proxy, respond in the order of the requests and copy each correlation id "
                   "unchanged.",
            .example = "Response has correlation id 11, expected 10: 10.0.0.9:9092 responds out of order; the "
                       "response to Heartbeat follows in packet 10.",
            .sources = "redpanda#25636; kop#199; kafka-python#1748", .instead = instead);

}  // namespace kparse::lint::kp_corr
