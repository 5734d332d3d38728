// SPDX-License-Identifier: MIT
#include "checks/lint/responses/guarantee_rule.h"

namespace kparse::lint::kp_records_lost {

KPARSE_RULE(GuaranteeRule<>, Needs::traffic, .id = "KP-RECORDS-LOST", .severity = Severity::error,
            .scope = RuleScope::topic,
            .condition =
                "After a restart or a change of leader, a partition's log lacks records that were acknowledged or "
                "readable before. It is only a notice while the capture leaves a legal explanation open, such as a "
                "recreated topic.",
            .why =
                "Producers will not send these records again. Their offsets are reused, so consumers can also skip the "
                "records that replace them.",
            .fix =
                "Look in the controller's log for an unclean leader election, and for a broker that restarted without "
                "its data. Produce the lost records again, and check the offsets of the topic's groups. To prevent it, "
                "use acks=all, three replicas, min.insync.replicas=2 and unclean.leader.election.enable=false.",
            .example =
                "The Produce v9 response from 10.0.0.3:9092 for orders-0 acknowledges a new batch at offsets 12 to 13, "
                "but packet 18 had acknowledged offset 15. The cluster has lost data (durable-write). At least 4 "
                "acknowledged records are lost.",
            .sources = "KIP-101; KIP-207");

}  // namespace kparse::lint::kp_records_lost
