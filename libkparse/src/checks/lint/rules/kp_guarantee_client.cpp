// SPDX-License-Identifier: MIT
#include "checks/lint/responses/guarantee_rule.h"

namespace kparse::lint::kp_guarantee_client {

KPARSE_RULE(
    GuaranteeRule<>, Needs::traffic, .id = "KP-GUARANTEE-CLIENT", .severity = Severity::warning,
    .scope = RuleScope::client,
    .condition =
        "Two messages show that a client has not kept its side of a guarantee of Kafka. Other rules cover the rest of "
        "that side: KP-DUP-PRODUCE, KP-SEQ and KP-SEQ-DUP-CHANGED for retries, KP-TXN-NOPID for transactions, "
        "KP-COMMIT-BACK, KP-COMMIT-SHORT and KP-OFFSET-SKIP for offsets, and KP-ASSIGN-NONE and KP-ASSIGN-TWICE for "
        "assignments.",
    .why =
        "The broker may accept such requests, so records can be reordered, skipped or processed twice without any "
        "error.",
    .fix =
        "For reordered retries, set enable.idempotence=true. Otherwise compare the two packets with the guarantee, "
        "which `kparse rules KP-GUARANTEE-CLIENT` describes, and correct the application or its client library.",
    .example =
        "The Produce v9 response from 10.0.0.2:9092 for orders-0 acknowledges a retry at offsets 12 to 13, behind "
        "later records of the same producer, but packet 6 had NOT_LEADER_OR_FOLLOWER for it before those were stored, "
        "so the order has changed. A client broke a guarantee (retry-order).",
    .sources = "KIP-98; KIP-848");

}  // namespace kparse::lint::kp_guarantee_client
