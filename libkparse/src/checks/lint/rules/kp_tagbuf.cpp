// SPDX-License-Identifier: MIT
// checks/lint/passes/diagnoses.cpp reports it.
#include "checks/lint/engine/rule.h"

namespace kparse::lint::kp_tagbuf {

KPARSE_RULE(Rule, Needs::message, .id = "KP-TAGBUF", .severity = Severity::error, .scope = RuleScope::frame,
            .condition = "A message does not decode to its exact end as it is, but does if the header's tag buffer is "
                         "assumed missing (in a flexible version) or present (in other versions). ApiVersions "
                         "responses are not checked, because their header never has one.",
            .why = "A strict reader sees everything after the header shifted by one byte.",
            .fix = "In flexible versions, use request header version 2 (the client id as a classic nullable string, "
                   "then the tag buffer) and response header version 1 (with a tag buffer).",
            .example = "Metadata v12: the request header lacks its tag buffer.",
            .sources = "KIP-482; kafkajs#1419; redpanda#6585");

}  // namespace kparse::lint::kp_tagbuf
