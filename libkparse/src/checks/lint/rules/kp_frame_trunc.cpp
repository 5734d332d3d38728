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
      t << what << " message is truncated: " << f.size - f.data.size() << " of " << f.size << " bytes never arrived (";
      const Side other = f.from == Side::client ? Side::server : Side::client;
      if (c.how_ended(f.from) == End::fin) {
        t << "the sender closed the connection";
      } else if (c.how_ended(f.from) == End::rst || c.how_ended(other) == End::rst) {
        t << "the connection was reset";
      } else if (c.how_ended(other) == End::fin) {  // what came after, a closed socket answers with RST
        t << "the receiver had closed the connection";
      } else {
        t << "the capture ends";
      }
      t << ").";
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
    .fix = "No action is needed if the capture ended. Otherwise check which side closed the connection.",
    .example = "Metadata message is truncated: 92 of 100 bytes never arrived (the sender closed the connection).",
    .sources = "librdkafka ends with a partial frame", .healthy = true);

}  // namespace kparse::lint::kp_frame_trunc
