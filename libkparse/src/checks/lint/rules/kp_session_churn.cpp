// SPDX-License-Identifier: MIT
#include "checks/lint/engine/change_rule.h"
#include "checks/lint/text/subject.h"
#include "checks/lint/text/telling.h"
#include "model/consumers/readers.h"

namespace kparse::lint::kp_session_churn {
namespace {

constexpr RuleOption options[] = {{"session-churn-min", 3, "fetches",
                                   "consecutive fetches that each open a new session"}};

class SessionChurn final : public ChangeRule<model::FetchSessionChanged> {
 public:
  using ChangeRule::ChangeRule;

  void on_change(const model::FetchSessionChanged& session) override {
    const auto opened = static_cast<double>(session.opened);
    if (opened < option(0)) return;
    hit({.count = opened - 1 < option(0) ? session.opened : 1, .peak = opened}, [&](Text& t) {
      t << who(conn()) << " opens a new fetch session with every Fetch (" << session.opened << " in a row).";
    });
  }
};

}  // namespace

KPARSE_RULE(
    SessionChurn, Needs::traffic, .id = "KP-SESSION-CHURN", .severity = Severity::warning, .scope = RuleScope::client,
    .condition =
        "At least session-churn-min consecutive Fetch requests on one connection have session id 0 and epoch 0, and "
        "each gets a different nonzero session id. Epoch -1 requests no session, and session id 0 in the response "
        "means that the broker's cache is full.",
    .why = "This can evict other clients' sessions from the broker's cache.",
    .fix = "Use the session id from the response, or send epoch -1.",
    .example = "10.0.0.1:50000 (\"t1\") opens a new fetch session with every Fetch (3 in a row).",
    .sources = "sarama#1644; KAFKA-9137; KIP-227", .options = options);

}  // namespace kparse::lint::kp_session_churn
