// SPDX-License-Identifier: MIT
// lint/passes/diagnoses.cpp reports it.
#include "lint/engine/rule.h"

namespace kparse::lint::kp_response_version {

KPARSE_RULE(Rule, Needs::message, .id = "KP-RESPONSE-VERSION", .severity = Severity::error, .scope = RuleScope::frame,
            .condition =
                "A complete response does not fit the version of its request, but fits another version of the same API "
                "to the last byte. For ApiVersions see KP-APIV-FALLBACK.",
            .why =
                "Responses carry no version, so the client decodes the one it asked for. It fails with a buffer "
                "underflow or reads wrong values.",
            .fix = "Make the client use the version that the server writes, or update the broker or proxy.",
            .example = "Produce v1 response: the body has the layout of v0, without throttleTimeMs.",
            .sources = "Kafka's protocol guide: Compatibility");

}  // namespace kparse::lint::kp_response_version
