// SPDX-License-Identifier: MIT
#include "checks/lint/engine/rule.h"

namespace kparse::lint::kp_frame_trunc {
namespace {

class Trunc final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void end_request(const Conn& c, const Request& r, const Error&) override {
    if (!r.frame.whole()) look(c, r.frame, r.api_key < 0 ? "Request" : api_text(r.api, r.api_key));
  }
  void end_response(const Conn& c, const Response& r, const Error&) override {
    if (!r.frame.whole()) look(c, r.frame, r.matched ? api_text(r.api, r.api_key) : "Response");
  }

 private:
  void look(const Conn& c, const Frame& f, const std::string& what) {
    if (f.error.code != Code::cut || c.lost[static_cast<std::size_t>(f.from)]) return;
    hit({.cause = name_of_side(f.from)}, [&](Text& t) {
      t << what << " message is truncated: " << f.size - f.data.size() << " of its declared " << f.size
        << " bytes had not arrived when ";
      if (c.closer < 0) {
        t << "the capture ended.";
      } else {
        t << close_text(c, c.closer == c.direction_of(Side::client) ? Side::client : Side::server) << ".";
      }
    });
  }
};

}  // namespace

KPARSE_RULE(
    Trunc, Needs::traffic, .id = "KP-FRAME-TRUNC", .severity = Severity::notice, .scope = RuleScope::frame,
    .condition =
        "A FIN, a RST or the end of the capture occurs inside a message, after its size field, and no earlier bytes "
        "in that direction are missing from the capture.",
    .why =
        "The last message of a closing client or of a capture is often truncated. Fields after that point are not "
        "shown.",
    .fix = "Unless the capture ended, see the log of the side that closed first, and check the sender's size field.",
    .example =
        "Metadata message is truncated: 92 of its declared 100 bytes had not arrived when the connection was closed "
        "from the client's address.",
    .sources = "librdkafka ends with a partial frame", .healthy = true);

}  // namespace kparse::lint::kp_frame_trunc
