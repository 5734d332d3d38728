// SPDX-License-Identifier: MIT
#include "checks/lint/engine/keys.h"
#include "checks/lint/connections/send_rule.h"

namespace kparse::lint::kp_nagle {
namespace {

constexpr RuleOption options[] = {{"nagle-ms", 35, "ms", "an ACK that takes at least this long counts as delayed"},
                                  {"nagle-min", 3, "", "occurrences needed for a finding"}};

class Nagle final : public SendRule {
 public:
  using SendRule::SendRule;

  double pause_of(const model::SenderPaused& s) const override {
    if (s.length >= (s.mss == 0 ? 536u : s.mss) || !s.had_room) return 0;
    const double wait = static_cast<double>(s.acknowledged_ns - s.before.time_ns) / 1e6;
    const double after = static_cast<double>(s.packet.time_ns - s.acknowledged_ns) / 1e6;
    // RFC 1122: an ACK is delayed by less than 500 ms. What leaves long after it waited for something else.
    return wait >= option(0) && wait <= 500 && after <= std::max(5.0, wait / 4) ? wait : 0;
  }

  void paused(const Conn& c, const Frame& f, const Api*, const Pause& p) override {
    if (p.offset + p.length < f.offset + 4 + f.size) return;   // not its last segment
    Seen& s = seen_[c][static_cast<std::size_t>(f.from)];
    if (s.count++ == 0) s.first = p.after;
    s.ms += p.ms;
  }

  void on_close(const Conn& c, const Stamp& at) override {
    if (const auto* const both = seen_.find(c)) {
      for (const Side side : {Side::client, Side::server}) {
        const Seen& s = (*both)[static_cast<std::size_t>(side)];
        if (s.count == 0 || static_cast<double>(s.count) < option(1) || c.flow(side).without_nagle) continue;
        hit({.cause = name_of_side(side), .conn = &c, .at = &s.first, .count = s.count}, [&](Text& t) {
          t << name_of_side(side) << " " << address_of(c, side)
            << " sent the last part of a message only after a delayed ACK, although it fitted the window: about "
            << Decimal{s.ms / static_cast<double>(s.count), 0} << " ms each, " << s.count << " times.";
        });
      }
    }
    SendRule::on_close(c, at);
  }

 private:
  struct Seen {
    std::uint64_t count = 0;
    double ms = 0;
    Stamp first;
  };
  PerConnection<std::array<Seen, 2>> seen_{model()};
};

}  // namespace

KPARSE_RULE(Nagle, Needs::packets, .id = "KP-NAGLE", .severity = Severity::warning, .scope = RuleScope::connection,
            .condition =
                "At least nagle-min times, the last segment of a message is shorter than the MSS and fits TCP's "
                "windows, but is sent only after an ACK that arrived nagle-ms or more after the previous segment. "
                "That side has never sent a small segment while another was unacknowledged. TLS connections are not "
                "checked.",
            .why = "Nagle's algorithm and delayed ACKs together add about 40 ms to requests of certain sizes.",
            .fix = "Set TCP_NODELAY (socket.nagle.disable=true in librdkafka).",
            .example =
                "client 10.0.0.1:50000 sent the last part of a message only after a delayed ACK, although it fitted "
                "the window: about 40 ms each, 3 times.",
            .sources = "librdkafka#4986; confluent-kafka-dotnet#1734; RFC 1122", .options = options);

}  // namespace kparse::lint::kp_nagle
