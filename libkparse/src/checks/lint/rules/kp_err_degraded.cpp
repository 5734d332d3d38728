// SPDX-License-Identifier: MIT
#include "checks/lint/errors/error_rule.h"

namespace kparse::lint::kp_err_degraded {
namespace {

using ErrDegraded = ErrorRule<Severity::warning>;

}  // namespace

KPARSE_RULE(ErrDegraded, Needs::exchange, .id = "KP-ERR-DEGRADED", .severity = Severity::warning,
            .scope = RuleScope::frame,
            .condition =
                "Like KP-ERR-REFUSED, for error codes that are a warning for that API, such as missing replicas, "
                "exceeded limits and offsets that no longer exist. Also covers codes that Kafka does not define.",
            .why = "The cluster is degraded or a limit was reached. The condition may be temporary.",
            .fix = "Follow the advice at the end of the finding, which depends on the error code.",
            .example =
                "Produce to 10.0.0.2:9092 returned NOT_ENOUGH_REPLICAS (19) for orders-0: There are fewer in-sync "
                "replicas than min.insync.replicas. Restore the replicas; clients retry meanwhile.",
            .sources = "Kafka's Errors", .instead = error_rules_instead);

}  // namespace kparse::lint::kp_err_degraded
