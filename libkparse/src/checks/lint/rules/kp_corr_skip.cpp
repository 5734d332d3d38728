// SPDX-License-Identifier: MIT
#include "kparse/api_key.h"
#include "checks/lint/connections/out_of_turn.h"

namespace kparse::lint::kp_corr_skip {
namespace {

class Skip final : public OutOfTurnRule {
 public:
  using OutOfTurnRule::OutOfTurnRule;

  void never(const Conn& c, const PassedOver& p) override {
    if (p.asked.api_key == api_key::api_versions || !p.asked.whole) return;
    const std::string what = api_text(p.asked.api, p.asked.api_key);
    hit({.api = what, .cause = what, .conn = &c, .at = &p.asked.first}, [&](Text& t) {
      t << "The " << what << " request with correlation id " << p.asked.correlation_id
        << " got no response, but later requests did.";
    });
  }
};

}  // namespace

KPARSE_RULE(Skip, Needs::traffic, .id = "KP-CORR-SKIP", .severity = Severity::warning, .scope = RuleScope::connection,
            .condition = "A response has the correlation id of a later request than the oldest pending one, and the "
                         "skipped request never gets a response. Not reported for Produce with acks=0, for "
                         "ApiVersions, or if bytes are missing.",
            .why =
                "A client that matches responses by order mismatches all later ones. A common reason is a server or "
                "proxy that ignores that API.",
            .fix = "In a server or proxy, respond to every request or close the connection. In the client, check each "
                   "response's correlation id and fail the skipped request.",
            .example = "The Metadata request with correlation id 10 got no response, but later requests did.",
            .sources = "KAFKA-4669; allegro/hermes#819; Kafka 0.9 ignores unknown APIs");

}  // namespace kparse::lint::kp_corr_skip
