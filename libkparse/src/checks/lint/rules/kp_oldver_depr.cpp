// SPDX-License-Identifier: MIT
#include "protocol/schema/upgrade.h"
#include "checks/lint/connections/old_calls.h"

namespace kparse::lint::kp_oldver_depr {
namespace {

class OldDeprecated final : public OldCallRule {
 public:
  using OldCallRule::OldCallRule;

 protected:
  bool is_old(const Api& api, int version) const override { return deprecated_but_kept(api.key).has(version); }
  void tell(Text& t, const Api&, int, std::uint64_t) const override {
    t << ", which Kafka 3.7 marks as deprecated; Kafka 4 still supports it.";
  }
};

}  // namespace

KPARSE_RULE(OldDeprecated, Needs::message, .id = "KP-OLDVER-DEPR", .severity = Severity::notice,
            .scope = RuleScope::client,
            .condition = "A request's version is marked as deprecated in Kafka 3.7 (no longer in 3.9.2), but Kafka 4 "
                         "still supports it: Produce 3 to 6, Metadata 0 to 3, FindCoordinator 0, JoinGroup 0 and 1, "
                         "SaslHandshake 0, DeleteGroups 0. Traffic between brokers is not checked. It is only an "
                         "info if the server offers no newer version.",
            .why = "Brokers that mark it as deprecated count it in DeprecatedRequestsPerSec, but it keeps working "
                   "with Kafka 4.",
            .fix = "These versions need no urgent change. If the server offers newer ones, update the client with "
                   "your next release.",
            .example = "10.0.0.1:50000 (\"legacy-agent\") sends Metadata v3, which Kafka 3.7 marks as deprecated; "
                       "Kafka 4 still supports it.",
            .sources = "KIP-896; kafka-python-ng#208", .healthy = true);

}  // namespace kparse::lint::kp_oldver_depr
