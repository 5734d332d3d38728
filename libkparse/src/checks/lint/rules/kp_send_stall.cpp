// SPDX-License-Identifier: MIT
#include "checks/lint/engine/keys.h"
#include "checks/lint/connections/send_rule.h"

namespace kparse::lint::kp_send_stall {
namespace {

constexpr RuleOption options[] = {{"stall-ms", 200, "ms", "longest acceptable pause within a message"}};

class Stall final : public SendRule {
 public:
  using SendRule::SendRule;

  double pause_of(const model::SenderPaused& s) const override {
    if (s.window == 0) return 0;
    const std::int64_t from_ns = std::max({s.before.time_ns, s.acknowledged_ns, s.window_opened_ns});
    const double ms = static_cast<double>(s.packet.time_ns - from_ns) / 1e6;
    return ms > option(0) ? ms : 0;
  }

  void paused(const Conn& c, const Frame& f, const Api* api, const Pause& p) override {
    const std::string_view name = api ? api->name : f.from == Side::client ? "unknown" : "response";
    hit({.cause = name_of_side(f.from), .at = &p.before}, [&](Text& t) {
      t << name_of_side(f.from) << " " << address_of(c, f.from) << " paused " << Decimal{p.ms, 0}
        << " ms while sending the "
        << name << " message in packets " << f.first.packet << " to " << f.last.packet << ".";
    });
  }
};

}  // namespace

KPARSE_RULE(Stall, Needs::packets, .id = "KP-SEND-STALL", .severity = Severity::notice, .scope = RuleScope::frame,
            .condition = "The sender pauses for longer than stall-ms between two segments of one message, although "
                         "the peer's window is open and all earlier data is acknowledged. TLS connections are not "
                         "checked.",
            .why = "The message arrives late. Common reasons are CPU load, garbage collection or a lock in the sender.",
            .fix = "Check the sender's CPU load and pauses at that time.",
            .example = "client 10.0.0.1:50000 paused 300 ms while sending the Metadata message in packets 4 to 6.",
            .sources = "librdkafka#4919", .options = options);

}  // namespace kparse::lint::kp_send_stall
