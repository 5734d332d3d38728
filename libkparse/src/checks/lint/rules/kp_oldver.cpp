// SPDX-License-Identifier: MIT
#include "protocol/schema/upgrade.h"
#include "checks/lint/connections/old_calls.h"
#include "model/producers/header_support.h"

namespace kparse::lint::kp_oldver {
namespace {

class OldVersion final : public OldCallRule {
 public:
  using OldCallRule::OldCallRule;

 protected:
  bool is_old(const Api& api, int version) const override { return below_kafka4(api, version); }
  void tell(Text& t, const Api& api, int version, std::uint64_t times) const override {
    t << " (" << times << (times == 1 ? " time" : " times") << "): Kafka 4 supports only v" << kafka4_floor(api)
      << " and later"
      << (model::carries_headers(api.key, version) ? "." : ", and this version cannot carry record headers.");
  }
};

}  // namespace

KPARSE_RULE(OldVersion, Needs::message, .id = "KP-OLDVER", .severity = Severity::warning, .scope = RuleScope::client,
            .condition = "A request's version is older than Kafka 4 supports. This includes Produce v0 to v2, "
                         "although 4.x advertises them. Reported once for each client address, client id, API and "
                         "version. Traffic between brokers is not checked. It is only an info if the server "
                         "offers no newer version.",
            .why = "After an upgrade to Kafka 4 the broker closes this client's connections without an error. "
                   "Produce before v3 and Fetch before v4 also predate record headers: such a producer sends none, "
                   "and the broker removes them from the records that it returns to such a consumer.",
            .fix = "If the server offers a newer version, update this client before it meets a Kafka 4 broker. "
                   "kparse audit lists all affected clients.",
            .example = "10.0.0.1:50000 (\"legacy-agent\") sends OffsetCommit v1 (1 time): Kafka 4 supports only v2 "
                       "and later.",
            .sources = "KIP-896; KIP-82", .healthy = true);

}  // namespace kparse::lint::kp_oldver
