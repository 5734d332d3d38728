// SPDX-License-Identifier: MIT
#include "lint/common/error_rule.h"

namespace kparse::lint::kp_err_refused {
namespace {

using ErrRefused = ErrorRule<Severity::error>;

}  // namespace

KPARSE_RULE(ErrRefused, .id = "KP-ERR-REFUSED", .severity = Severity::error, .scope = RuleScope::frame,
            .condition =
                "A response has an error code that is serious for that API (configuration, authorization, invalid "
                "data, a client bug or fencing), and no more specific rule applies. Findings are grouped by client, "
                "API, error code, and topic or group.",
            .why = "The same request will keep failing until the cause is fixed.",
            .fix = "Follow the advice at the end of the finding, which depends on the error code.",
            .example =
                "Produce to 10.0.0.2:9092 returned TOPIC_AUTHORIZATION_FAILED (29) for orders-0: Grant the principal "
                "the required ACL on this topic.",
            .sources = "Kafka's Errors", .instead = error_rules_instead);

}  // namespace kparse::lint::kp_err_refused
