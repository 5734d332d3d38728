// SPDX-License-Identifier: MIT
#include "checks/lint/text/telling.h"

namespace kparse::lint::kp_api_unknown {
namespace {

constexpr std::string_view instead[] = {"KP-SASL-GSSAPI-RAW"};

class ApiUnknown final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void begin_request(const Conn& c, const Request& r) override {
    if (r.api || !r.header_whole || r.api_key < 0 || r.version < 0 || desk_.said_here("KP-ENCODING")) return;
    const std::string what = subject(frames()).text();
    hit({.cause = what}, [&](Text& t) {
      t << "API key " << r.api_key << " v" << r.version << " from " << c.client()
        << " is unknown to kparse: only the header is decoded.";
    });
  }
};

}  // namespace

KPARSE_RULE(ApiUnknown, Needs::message, .id = "KP-API-UNKNOWN", .severity = Severity::notice, .scope = RuleScope::frame,
            .condition = "A request with a plausible header has an API key that kparse does not know.",
            .why = "The API is newer than this kparse, or is a private extension. Message boundaries and latencies "
                   "are still correct.",
            .fix = "Update kparse.",
            .example = "API key 120 v0 from 10.0.0.1:50000 is unknown to kparse: only the header is decoded.",
            .sources = "kafka#23544", .instead = instead);

}  // namespace kparse::lint::kp_api_unknown
