// SPDX-License-Identifier: MIT
#include "checks/lint/connections/big_requests.h"

namespace kparse::lint::kp_frame_big_req_near {
namespace {

constexpr std::string_view instead[] = {"KP-FRAME-BIG-REQ"};

class Near final : public BigRequestRule {
 public:
  using BigRequestRule::BigRequestRule;

  void judge(const Conn& c, const BigRequest& b) override {
    if (b.refused) return;
    hit({.api = b.asked.api ? b.asked.api->name : std::string_view{}, .conn = &c, .at = &b.asked.first}, [&](Text& t) {
      t << "The " << api_text(b.asked.api, b.asked.api_key) << " request of " << b.asked.size
        << " bytes is larger than the assumed socket.request.max.bytes (" << Decimal{option(0), 0} << ")"
        << (b.answered ? ", but the server responded." : ".");
    });
  }
};

}  // namespace

KPARSE_RULE(Near, Needs::exchange, .id = "KP-FRAME-BIG-REQ-NEAR", .severity = Severity::warning,
            .scope = RuleScope::frame,
            .condition = "A request is larger than socket-request-max, and it gets a response or the connection stays "
                         "open.",
            .why = "A broker with the default limit closes the connection on such a request.",
            .fix = "Keep requests below 100 MiB unless every broker's limit is raised.",
            .example = "The Metadata request of 20 bytes is larger than the assumed socket.request.max.bytes (19), but "
                       "the server responded.",
            .sources = "metersphere#33006", .options = big_request_options, .instead = instead);

}  // namespace kparse::lint::kp_frame_big_req_near
