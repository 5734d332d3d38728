// SPDX-License-Identifier: MIT
#include "checks/lint/errors/error_rule.h"

namespace kparse::lint::kp_err_retry {
namespace {

using ErrRetry = ErrorRule<Severity::notice>;

}  // namespace

KPARSE_RULE(ErrRetry, Needs::exchange, .id = "KP-ERR-RETRY", .severity = Severity::notice, .scope = RuleScope::frame,
            .condition = "Like KP-ERR-REFUSED, for error codes from which a client can recover. "
                         "CONCURRENT_TRANSACTIONS is only an info until retries have got it for a second.",
            .why = "A correct client recovers on its own, but frequent retries cost time (see KP-ERR-LOOP).",
            .fix = "The client must not go on as if the request had succeeded. It usually recovers by retrying after a "
                   "pause, with fresh metadata or after rejoining its group.",
            .example =
                "Produce to 10.0.0.2:9092 returned NOT_LEADER_OR_FOLLOWER (6) for orders-0: This broker does not act "
                "as the partition's leader. The client must refresh its metadata and use the leader.",
            .sources = "Kafka's Errors; kafka#22617", .healthy = true, .instead = error_rules_instead);

}  // namespace kparse::lint::kp_err_retry
