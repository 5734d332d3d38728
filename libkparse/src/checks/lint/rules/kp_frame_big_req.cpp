// SPDX-License-Identifier: MIT
#include "checks/lint/connections/big_requests.h"

namespace kparse::lint::kp_frame_big_req {
namespace {

class Big final : public BigRequestRule {
 public:
  using BigRequestRule::BigRequestRule;

  void judge(const Conn& c, const BigRequest& b) override {
    if (!b.refused) return;
    hit({.api = b.asked.api ? b.asked.api->name : std::string_view{}, .conn = &c, .at = &b.asked.first}, [&](Text& t) {
      t << "The " << api_text(b.asked.api, b.asked.api_key) << " request of " << b.asked.size
        << " bytes from " << c.client() << " to " << c.server() << " exceeds the assumed socket.request.max.bytes ("
        << Decimal{option(0), 0} << ") and got no response: " << close_text(c, Side::server) << ".";
    });
  }
};

}  // namespace

KPARSE_RULE(Big, Needs::traffic, .id = "KP-FRAME-BIG-REQ", .severity = Severity::warning, .scope = RuleScope::frame,
            .condition = "A request is larger than socket-request-max, and the server closes the connection (FIN or "
                         "RST) without responding.",
            .why =
                "A broker rejects a request above that limit by its size before reading it, so the client gets no "
                "error code. The limit is not the broker's message.max.bytes.",
            .fix = "Lower max.request.size or batch.size in the client, or raise socket.request.max.bytes on the broker.",
            .example =
                "The Metadata request of 20 bytes from 10.0.0.1:50000 to 10.0.0.9:9092 exceeds the assumed "
                "socket.request.max.bytes (19) and got no response: the connection was closed from the server's "
                "address.",
            .sources = "metersphere#33006", .options = big_request_options);

}  // namespace kparse::lint::kp_frame_big_req
