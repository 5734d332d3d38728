// SPDX-License-Identifier: MIT
#include "checks/lint/errors/error_rule.h"

namespace kparse::lint::kp_err_normal {
namespace {

using ErrNormal = ErrorRule<Severity::info>;

}  // namespace

KPARSE_RULE(ErrNormal, Needs::exchange, .id = "KP-ERR-NORMAL", .severity = Severity::info, .scope = RuleScope::frame,
            .condition = "Like KP-ERR-REFUSED, for error codes that are part of normal operation.",
            .why = "The protocol uses these codes in normal operation, but a client must handle them (see "
                   "KP-FAILED-STEP).",
            .fix = "Nothing.",
            .example =
                "Heartbeat to 10.0.0.2:9092 returned REBALANCE_IN_PROGRESS (27) for group g: The group is "
                "rebalancing, so the member must rejoin.",
            .sources = "Kafka's Errors", .healthy = true, .instead = error_rules_instead);

}  // namespace kparse::lint::kp_err_normal
