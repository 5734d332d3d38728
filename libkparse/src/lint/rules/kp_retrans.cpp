// SPDX-License-Identifier: MIT
#include "lint/kafka_servers.h"
#include "lint/rule.h"

namespace kparse::lint::kp_retrans {
namespace {

constexpr RuleOption options[] = {{"retrans-share", 1, "%", "highest acceptable share of retransmitted data segments "
                                                            "in one direction"},
                                  {"retrans-min", 5, "", "retransmitted segments needed for a finding"}};

class Retrans final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void on_segment(const Conn& c, const SegmentSeen& s) override {
    if (!s.again || s.length == 0 || s.duplicate || s.keepalive) return;
    Count& n = count_[c][static_cast<std::size_t>(s.direction)];
    if (n.again++ == 0) n.first = s.at;
  }

  void on_close(const Conn& c, const Stamp&) override {
    if (const auto* const both = count_.find(c); both && c.kafka) {
      for (const Side side : {Side::client, Side::server}) {
        const Count& n = (*both)[static_cast<std::size_t>(c.direction_of(side))];
        const std::uint64_t segments = c.data_segments[c.direction_of(side)];
        const auto again = static_cast<double>(n.again);
        if (n.again == 0 || again < option(1) || again * 100 <= option(0) * static_cast<double>(segments)) continue;
        hit({.cause = name_of_side(side), .at = &n.first, .count = n.again}, [&](Text& t) {
          t << n.again << " of " << segments << " segments from " << name_of_side(side) << " " << address_of(c, side)
            << " were retransmitted.";
        });
      }
    }
    count_.erase(c);
  }

 private:
  struct Count {
    std::uint64_t again = 0;
    Stamp first;
  };
  ConnectionMap<std::array<Count, 2>> count_;
};

}  // namespace

KPARSE_RULE(Retrans, .id = "KP-RETRANS", .severity = Severity::notice, .scope = RuleScope::connection,
            .condition = "More than retrans-share of the data segments in one direction, and at least retrans-min, "
                         "are retransmissions. Keep-alives and packets that were captured twice do not count.",
            .why = "Packet loss or reordering on the network adds latency that the broker does not cause.",
            .fix = "Compare with the interface counters, and check whether packets were captured twice (on two "
                   "interfaces).",
            .example = "5 of 10 segments from client 10.0.0.1:50000 were retransmitted.",
            .sources = "dpkp/kafka-python#73; RFC 9293",
            .options = options);

}  // namespace kparse::lint::kp_retrans
