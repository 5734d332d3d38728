// SPDX-License-Identifier: MIT
// checks/lint/passes/diagnoses.cpp reports it.
#include "checks/lint/engine/rule.h"

namespace kparse::lint::kp_apiv_hdr {

KPARSE_RULE(Rule, Needs::message, .id = "KP-APIV-HDR", .severity = Severity::error, .scope = RuleScope::frame,
            .condition = "An ApiVersions response of version 3 or later decodes to its exact end only if its header "
                         "has a tag buffer. ApiVersions responses must always use header version 0, which has none.",
            .why = "Clients read the error code one byte too early and fail to start.",
            .fix = "In the server, write response header version 0 for every version of ApiVersions.",
            .example = "ApiVersions v3 response: one of these mistakes fits: (1) the response header has a tag buffer, "
                       "which it must not have for this API; (2) an extra field of 1 byte stands before apiKeys, or the "
                       "same in header.correlationId.",
            .sources = "KIP-511; kayrock#48");

}  // namespace kparse::lint::kp_apiv_hdr
