// SPDX-License-Identifier: MIT
#include "lint/rule.h"
#include "lint/subject.h"
#include "lint/telling.h"

namespace kparse::lint::kp_session_churn {
namespace {

constexpr RuleOption options[] = {{"session-churn-min", 3, "fetches",
                                   "consecutive fetches that each open a new session"}};

class SessionChurn final : public Rule {
 public:
  using Rule::Rule;

  void on_fetch_answered(const FetchAnswered& a) override {
    State& s = states_[conn()];
    const bool opens = a.asked_known && a.asked_session_id == 0 && a.asked_session_epoch == 0 && a.error == 0 &&
                       a.session_id != 0 && (s.row == 0 || a.session_id != s.session);
    s.row = opens ? s.row + 1 : 0;
    s.session = a.session_id;
    if (static_cast<double>(s.row) < option(0)) return;
    hit({.count = s.row == static_cast<std::uint64_t>(option(0)) ? s.row : 1, .peak = static_cast<double>(s.row)},
        [&](Text& t) { t << who(conn()) << " opens a new fetch session with every Fetch (" << s.row
                         << " in a row)."; });
  }

 private:
  struct State {
    std::uint64_t row = 0;
    std::int32_t session = 0;
  };
  PerConnection<State> states_{model()};
};

}  // namespace

KPARSE_RULE(
    SessionChurn, .id = "KP-SESSION-CHURN", .severity = Severity::warning, .scope = RuleScope::client,
    .condition =
        "At least session-churn-min consecutive Fetch requests on one connection have session id 0 and epoch 0, and "
        "each gets a different nonzero session id. Epoch -1 requests no session, and session id 0 in the response "
        "means that the broker's cache is full.",
    .why = "This evicts other clients' sessions from the broker's cache.",
    .fix = "Use the session id from the response, or send epoch -1.",
    .example = "10.0.0.1:50000 (\"t1\") opens a new fetch session with every Fetch (3 in a row).",
    .sources = "sarama#1644; KAFKA-9137; KIP-227", .options = options);

}  // namespace kparse::lint::kp_session_churn
