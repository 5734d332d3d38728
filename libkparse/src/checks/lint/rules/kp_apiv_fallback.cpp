// SPDX-License-Identifier: MIT
#include "protocol/decode/plausible.h"
#include "kparse/api_key.h"
#include "checks/lint/engine/rule.h"

namespace kparse::lint::kp_apiv_fallback {
namespace {

constexpr std::string_view instead[] = {"KP-RESPONSE-VERSION"};

class Fallback final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  // The body is of version 0 then, whatever was asked; its error code stands first.
  void end_response(const Conn& c, const Response& r, const Error&) override {
    if (r.api_key != api_key::api_versions || !r.matched) return;
    if (refuses_version(r.body)) refused_[c] = {r.request_version, r.frame.first};
  }

  void begin_request(const Conn& c, const Request& r) override {
    if (r.api_key == api_key::api_versions && r.header_whole) tell(c, r.version);
  }

  void on_close(const Conn& c, const Stamp&) override { tell(c, -1); }

 private:
  struct Refused {
    std::int16_t version = -1;
    Stamp at;
  };

  void tell(const Conn& c, int retry) {
    const Refused* const r = refused_.find(c);
    if (!r) return;
    const std::string cause = std::string(c.server()) + ' ' + std::to_string(r->version);
    hit({.api = "ApiVersions", .cause = cause, .conn = &c, .at = &r->at,
         .stable_cause = 'v' + std::to_string(r->version)}, [&](Text& t) {
      t << c.server() << " does not support ApiVersions v" << r->version << "; ";
      if (retry >= 0) {
        t << (retry < r->version ? "the client fell back to v" : "the client asked again with v") << retry << ".";
      } else {
        t << "no retry was captured on this connection.";
      }
    });
    refused_.erase(c);
  }

  PerConnection<Refused> refused_{model()};
};

}  // namespace

KPARSE_RULE(Fallback, Needs::exchange, .id = "KP-APIV-FALLBACK", .severity = Severity::info,
            .scope = RuleScope::connection,
            .condition = "An ApiVersions response has UNSUPPORTED_VERSION (35). Its body is then version 0, whatever "
                         "version was requested, and lists either no API or only ApiVersions.",
            .why = "This is normal when a newer client connects to an older broker. If the client falls back to "
                   "version 0, the broker does not learn its software name and version.",
            .fix = "No action is needed. Client authors must decode this response as version 0.",
            .example = "10.0.0.9:9092 does not support ApiVersions v4; the client fell back to v3.",
            .sources = "KIP-511; sarama#3328", .healthy = true, .instead = instead);

}  // namespace kparse::lint::kp_apiv_fallback
