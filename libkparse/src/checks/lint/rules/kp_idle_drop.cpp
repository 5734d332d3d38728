// SPDX-License-Identifier: MIT
#include "checks/lint/engine/keys.h"
#include "checks/lint/engine/rule.h"
#include "model/network/tcp.h"

namespace kparse::lint::kp_idle_drop {
namespace {

constexpr RuleOption options[] = {{"idle-seconds", 200, "s", "time without any segment that counts as idle"},
                                  {"idle-retrans", 2, "", "retransmissions of the request needed for a finding"}};

class IdleDrop final : public Rule {
 public:
  IdleDrop(Desk& d, const RuleInfo& i, const double* o) : Rule(d, i, o) {
    model().listen<&IdleDrop::on_side_closed>(this);
  }

  void on_side_closed(const model::SideClosed& closed) {
    if (closed.side == Side::server && closed.connection.wake.reset) judge(closed.connection, "a reset");
  }

  void on_close(const Conn& c, const Stamp&) override {
    if (const std::uint32_t n = c.wake.retransmissions; n > 0 && n >= option(1))
      judge(c, "no response (retransmissions: " + std::to_string(n) + ")");
  }

 private:
  void judge(const Conn& c, std::string_view what) {
    const double idle = static_cast<double>(c.wake.quiet_ns) / 1e9;
    if (!c.kafka || c.wake.direction != c.direction_of(Side::client) || idle < option(0)) return;
    hit({.cause = c.server(), .at = &c.wake.at, .stable_cause = ""}, [&](Text& t) {
      t << "After " << Decimal{idle, 0} << " s idle, the next request from " << c.client() << " to " << c.server()
        << " got " << what << ".";
    });
  }
};

}  // namespace

KPARSE_RULE(IdleDrop, Needs::packets,
            .id = "KP-IDLE-DROP", .severity = Severity::warning, .scope = RuleScope::connection,
            .condition = "After at least idle-seconds without a segment in either direction, a request gets a RST, or "
                         "gets no response and is retransmitted at least idle-retrans times.",
            .why =
                "The next request fails or waits for a timeout. Common reasons are a load balancer or firewall that "
                "drops idle connections, and a restart of the server's host.",
            .fix = "If the server stayed up, set connections.max.idle.ms (or socket keep-alives) below the idle "
                   "timeout of whatever is in between.",
            .example = "After 240 s idle, the next request from 10.0.0.1:50000 to 10.0.0.9:9092 got a reset.",
            .sources = "librdkafka#3109; azure-event-hubs-for-kafka#105", .options = options);

}  // namespace kparse::lint::kp_idle_drop
