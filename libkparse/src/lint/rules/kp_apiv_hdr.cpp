// SPDX-License-Identifier: MIT
#include "kparse/api_key.h"
#include "lint/header_tags.h"

namespace kparse::lint::kp_apiv_hdr {
namespace {

class ApiVersionsHeader final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void begin_response(const Conn& c, const Response& r) override {
    if (r.api_key != api_key::api_versions || !r.matched || r.request_version < 3 || !r.frame.whole() ||
        r.frame.data.size() < 6)
      return;
    const Message& m = *r.api->response;
    const Bytes rest = r.frame.data.subspan(4);
    if (exactly(m, r.version, rest) || exactly(m, r.request_version, rest)) return;
    if (rest[0] != 0 || !exactly(m, r.request_version, rest.subspan(1))) return;
    hit({.cause = c.server(), .any_client = true, .stable_cause = ""}, [&](Text& t) {
      t << c.server() << " wrote a tag buffer into the header of its ApiVersions v" << r.request_version
        << " response.";
    });
  }
};

}  // namespace

KPARSE_RULE(ApiVersionsHeader, .id = "KP-APIV-HDR", .severity = Severity::error, .scope = RuleScope::frame,
            .condition = "An ApiVersions response of version 3 or later decodes to its exact end only if its header "
                         "has a tag buffer. ApiVersions responses must always use header version 0, which has none.",
            .why = "Clients read the error code one byte too early and fail to start.",
            .fix = "In the server, write response header version 0 for every version of ApiVersions.",
            .example = "10.0.0.9:9092 wrote a tag buffer into the header of its ApiVersions v3 response.",
            .sources = "KIP-511; kayrock#48");

}  // namespace kparse::lint::kp_apiv_hdr
