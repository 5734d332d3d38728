// SPDX-License-Identifier: MIT
#include <algorithm>
#include <array>

#include "lint/kafka_servers.h"
#include "lint/rule.h"

namespace kparse::lint::kp_retrans {
namespace {

constexpr RuleOption options[] = {{"retrans-share", 1, "%", "highest acceptable share of retransmitted data segments "
                                                            "in one direction"},
                                  {"retrans-min", 5, "", "retransmitted segments needed for a finding"}};

/// Linux's shortest retransmission timeout. A last segment that is repeated sooner is a tail loss probe (RFC 8985),
/// which a delayed acknowledgement is enough to trigger.
constexpr std::int64_t shortest_timeout_ns = 200'000'000;

class Retrans final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  // A connection is followed only from its first retransmission, which therefore never counts as spurious.
  void on_segment(const Conn& c, const SegmentSeen& s) override {
    const bool has_data = s.length > 0 && !s.duplicate && !s.keepalive;
    auto* const both = has_data && s.again ? &count_[c] : count_.find(c);
    if (!both) return;
    attend(c, Next::segment);
    const auto direction = static_cast<std::size_t>(s.direction);
    Count &n = (*both)[direction], &other = (*both)[1 - direction];
    if (s.acknowledges) other.acknowledged = std::max(other.acknowledged, s.acknowledged);
    if (!has_data) return;
    const std::uint64_t end = s.placed ? s.offset + s.length : 0;
    if (s.again) {
      if (n.again++ == 0) n.first = s.at;
      const bool is_probe = !n.probed && end == n.sent && s.at.time_ns - n.sent_ns < shortest_timeout_ns;
      if (s.placed && (end <= n.acknowledged || is_probe)) ++n.spurious;
      n.probed = true;
    } else if (end > n.sent) {
      n.sent = end;
      n.sent_ns = s.at.time_ns;
      n.probed = false;
    }
  }

  void on_close(const Conn& c, const Stamp&) override {
    if (const auto* const both = count_.find(c); both && c.kafka) {
      for (const Side side : {Side::client, Side::server}) {
        const Count& n = (*both)[static_cast<std::size_t>(c.direction_of(side))];
        const std::uint64_t segments = c.data_segments[c.direction_of(side)];
        if (!too_many(n.again, segments)) continue;
        const bool harmless = 2 * n.spurious > n.again && !too_many(n.again - n.spurious, segments);
        hit({.cause = name_of_side(side), .at = &n.first, .count = n.again, .harmless = harmless}, [&](Text& t) {
          t << n.again << " of " << segments << " segments from " << name_of_side(side) << " " << address_of(c, side)
            << " were retransmitted";
          if (harmless) t << ", but at least " << n.spurious << " were tail loss probes or already acknowledged";
          t << ".";
        });
      }
    }
  }

 private:
  struct Count {
    std::uint64_t again = 0, spurious = 0;
    Stamp first;
    std::uint64_t sent = 0, acknowledged = 0;  ///< Offsets in the stream.
    std::int64_t sent_ns = 0;
    bool probed = true;  ///< Something was retransmitted since the newest data.
  };

  [[nodiscard]] bool too_many(std::uint64_t retransmitted, std::uint64_t segments) const noexcept {
    const auto n = static_cast<double>(retransmitted);
    return retransmitted > 0 && n >= option(1) && n * 100 > option(0) * static_cast<double>(segments);
  }

  PerConnection<std::array<Count, 2>> count_{model()};
};

}  // namespace

constexpr std::string_view instead[] = {"KP-MTU"};

KPARSE_RULE(Retrans, .id = "KP-RETRANS", .severity = Severity::notice, .scope = RuleScope::connection,
            .condition = "More than retrans-share of the data segments in one direction, and at least retrans-min, "
                         "are retransmissions. Keep-alives and packets that were captured twice do not count. It is "
                         "only an info if most of them are spurious and the rest stay below these limits. Spurious "
                         "means already acknowledged, or a tail loss probe: the last segment, repeated once within "
                         "200 ms.",
            .why = "Packet loss or reordering on the network adds latency that the broker does not cause.",
            .fix = "Compare with the interface counters, and check whether packets were captured twice (on two "
                   "interfaces).",
            .example = "5 of 10 segments from client 10.0.0.1:50000 were retransmitted.",
            .sources = "dpkp/kafka-python#73; RFC 9293; RFC 8985",
            .options = options, .instead = instead);

}  // namespace kparse::lint::kp_retrans
