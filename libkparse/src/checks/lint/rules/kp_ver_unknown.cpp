// SPDX-License-Identifier: MIT
#include "checks/lint/text/telling.h"

namespace kparse::lint::kp_ver_unknown {
namespace {

class VersionUnknown final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void begin_request(const Conn&, const Request& r) override {
    if (!r.api || r.known || !r.api->request || r.version <= r.api->request->versions.hi) return;
    if (desk_.said_here("KP-ENCODING")) return;
    const std::string what = subject(frames()).text();
    hit({.cause = what}, [&](Text& t) {
      t << what << " is newer than kparse supports (up to v" << r.api->request->versions.hi
        << "): only the header is decoded.";
    });
  }
};

}  // namespace

KPARSE_RULE(VersionUnknown, Needs::message,
            .id = "KP-VER-UNKNOWN", .severity = Severity::notice, .scope = RuleScope::frame,
            .condition =
                "A request has a known API, but a newer version than kparse supports. A connection that started "
                "before the capture is decoded from its first request of a known version.",
            .why = "The layout of this version is unknown, and kparse does not guess it.", .fix = "Update kparse.",
            .example = "Metadata v99 is newer than kparse supports (up to v13): only the header is decoded.",
            .sources = "KIP-1313");

}  // namespace kparse::lint::kp_ver_unknown
