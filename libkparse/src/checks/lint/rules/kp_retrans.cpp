// SPDX-License-Identifier: MIT
#include "checks/lint/engine/rule.h"

namespace kparse::lint::kp_retrans {
namespace {

constexpr RuleOption options[] = {{"retrans-share", 1, "%", "highest acceptable share of retransmitted data segments "
                                                            "in one direction"},
                                  {"retrans-min", 5, "", "retransmitted segments needed for a finding"}};

class Retrans final : public Rule {
 public:
  using Rule::Rule;

  void on_close(const Conn& c, const Stamp&) override {
    for (const Side side : {Side::client, Side::server}) {
      const model::Troubles* const n = c.flow(side).troubles.get();
      const std::uint64_t segments = c.flow(side).segments;
      if (!c.kafka || n == nullptr || !too_many(n->retransmissions, segments)) continue;
      const std::uint64_t count = n->retransmissions;
      const bool harmless = 2 * n->spurious > count && !too_many(count - n->spurious, segments);
      hit({.cause = name_of_side(side), .at = &n->first_retransmission, .count = count, .harmless = harmless},
          [&](Text& t) {
            t << count << " of " << segments << " segments from " << name_of_side(side) << " " << address_of(c, side)
              << " were retransmitted";
            if (harmless) t << ", but at least " << n->spurious << " were tail loss probes or already acknowledged";
            t << ".";
          });
    }
  }

 private:
  [[nodiscard]] bool too_many(std::uint64_t retransmitted, std::uint64_t segments) const noexcept {
    const auto n = static_cast<double>(retransmitted);
    return retransmitted > 0 && n >= option(1) && n * 100 > option(0) * static_cast<double>(segments);
  }
};

}  // namespace

constexpr std::string_view instead[] = {"KP-MTU"};

KPARSE_RULE(Retrans, Needs::packets, .id = "KP-RETRANS", .severity = Severity::notice, .scope = RuleScope::connection,
            .condition = "More than retrans-share of the data segments in one direction, and at least retrans-min, "
                         "are retransmissions. It is only an info if most of them are spurious and the rest stay "
                         "below these limits. The manual's definitions explain both terms.",
            .why = "Packet loss or reordering on the network adds latency that the broker does not cause.",
            .fix = "Compare with the interface counters, and check whether packets were captured twice (on two "
                   "interfaces).",
            .example = "5 of 10 segments from client 10.0.0.1:50000 were retransmitted.",
            .sources = "dpkp/kafka-python#73; RFC 9293; RFC 8985",
            .options = options, .instead = instead);

}  // namespace kparse::lint::kp_retrans
