// SPDX-License-Identifier: MIT
#include "kparse/node.h"
#include "checks/lint/errors/broker_messages.h"
#include "checks/lint/engine/change_rule.h"
#include "checks/lint/errors/error_severity.h"
#include "checks/lint/text/subject.h"
#include "checks/lint/text/telling.h"
#include "model/consumers/readers.h"

namespace kparse::lint::kp_session_err {
namespace {

class SessionErr final : public ChangeRule<model::FetchSessionChanged> {
 public:
  using ChangeRule::ChangeRule;

  void on_change(const model::FetchSessionChanged& session) override {
    const FetchAnswered& a = session.result;
    if (a.error == 70 || a.error == 71 || a.error == 103 || a.error == 106) say(a.error, a.asked_session_id);
  }

  // A share session has no id: it is the member's.
  void on_error(const ErrorSeen& e) override {
    if (e.node != node::share_fetch_response::error_code && e.node != node::share_acknowledge_response::error_code)
      return;
    if (e.code == 122 || e.code == 123 || e.code == 103) say(e.code, -1);
  }

 private:
  void say(std::int16_t code, std::int32_t session) {
    const ErrorAdvice* const a = error_advice(code);
    hit({.cause = a->name, .stable_cause = "", .error_code = code}, [&](Text& t) {
      t << who(conn());
      if (session >= 0) {
        t << ": fetch session " << session;
      } else {
        t << ": the share session";
      }
      t << " was refused (" << a->name << ")." << messages_.quote({code, no_node, {}, -1, {}}) << " "
        << a->advice;
    });
  }

  BrokerMessages messages_{desk_};
};

}  // namespace

KPARSE_RULE(SessionErr, Needs::exchange, .id = "KP-SESSION-ERR", .severity = Severity::notice,
            .scope = RuleScope::client,
            .condition =
                "The top-level error code of a Fetch response is FETCH_SESSION_ID_NOT_FOUND (70), "
                "INVALID_FETCH_SESSION_EPOCH (71), INCONSISTENT_TOPIC_ID (103) or FETCH_SESSION_TOPIC_ID_ERROR (106); "
                "or that of a ShareFetch or ShareAcknowledge response is SHARE_SESSION_NOT_FOUND (122), "
                "INVALID_SHARE_SESSION_EPOCH (123) or 103.",
            .why = "The client must recover with a full fetch, which costs one round trip.",
            .fix = "If this persists, check that the client opens a new session after the error.",
            .example =
                "10.0.0.1:50000 (\"t1\"): fetch session 7 was refused (FETCH_SESSION_ID_NOT_FOUND). Common "
                "reasons are a session that the broker evicted, a restart of the broker, and a wrong id. If this "
                "happens often, raise the broker's max.incremental.fetch.session.cache.slots.",
            .sources = "sarama#1644; KIP-227", .healthy = true);

}  // namespace kparse::lint::kp_session_err
