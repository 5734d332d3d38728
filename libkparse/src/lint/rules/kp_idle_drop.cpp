// SPDX-License-Identifier: MIT
#include "lint/keys.h"
#include "lint/rule.h"

namespace kparse::lint::kp_idle_drop {
namespace {

constexpr RuleOption options[] = {{"idle-seconds", 200, "s", "time without any segment that counts as idle"},
                                  {"idle-retrans", 2, "", "retransmissions of the request needed for a finding"}};

class IdleDrop final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_if(option(0) >= routine_quiet_s); }

  void on_segment(const Conn& c, const SegmentSeen& s) override {
    if (!c.kafka) return;
    State& st = state_[c];
    if (st.waiting) attend(c, Next::segment);
    if (s.duplicate) return;
    const double idle = static_cast<double>(c.quiet_ns) / 1e9;
    if (s.direction == c.direction_of(Side::server)) {
      if (st.waiting && s.has(SegmentSeen::rst)) say(c, st, "a reset");
      // A proxy takes the request before it finds its other connection gone.
      st.waiting = st.waiting && c.waits && s.length == 0 && s.flags == SegmentSeen::ack;
      st.again = 0;
      return;
    }
    if (s.has(SegmentSeen::rst)) return;
    if (idle >= option(0) && s.length > 0 && !s.keepalive) {
      st.waiting = true;
      attend(c, Next::segment);
      st.idle = idle;
      st.at = s.at;
      st.again = 0;
    } else if (st.waiting && s.again) {
      ++st.again;
    }
  }

  void on_close(const Conn& c, const Stamp&) override {
    if (const State* const st = state_.find(c); st && st->waiting && st->again > 0 && st->again >= option(1))
      say(c, *st, "no response (retransmissions: " + std::to_string(st->again) + ")");
  }

 private:
  struct State {
    bool waiting = false;   ///< the first request after the silence has heard nothing
    Stamp at;
    double idle = 0;
    std::uint32_t again = 0;
  };

  void say(const Conn& c, const State& st, std::string_view what) {
    hit({.cause = c.server(), .at = &st.at, .stable_cause = ""}, [&](Text& t) {
      t << "After " << Decimal{st.idle, 0} << " s idle, the next request from " << c.client() << " to " << c.server()
        << " got " << what << ".";
    });
  }

  PerConnection<State> state_{model()};
};

}  // namespace

KPARSE_RULE(IdleDrop, .id = "KP-IDLE-DROP", .severity = Severity::warning, .scope = RuleScope::connection,
            .condition = "After at least idle-seconds without a segment in either direction, a request gets a RST, or "
                         "gets no response and is retransmitted at least idle-retrans times.",
            .why = "A load balancer or firewall silently dropped the idle connection. The next request then waits for "
                   "a timeout.",
            .fix = "Set connections.max.idle.ms (or socket keep-alives) below the middlebox's idle timeout.",
            .example = "After 240 s idle, the next request from 10.0.0.1:50000 to 10.0.0.9:9092 got a reset.",
            .sources = "librdkafka#3109; azure-event-hubs-for-kafka#105", .options = options);

}  // namespace kparse::lint::kp_idle_drop
