// SPDX-License-Identifier: MIT
#include "checks/lint/engine/rule.h"

namespace kparse::lint::kp_gap {
namespace {

constexpr std::string_view instead[] = {"KP-MTU"};

class Missed final : public Rule {
 public:
  using Rule::Rule;

  // A side of which no packet is ever captured is left to KP-ONE-WAY.
  void on_gap(const Conn& c, const Gap& g) override {
    if (c.network_lost(g, desk_.traffic().now.time_ns)) return report_undelivered(c, g);
    if (captured(c, g.from)) return report(c, g, 1);
    if (Early& early = early_[c]; early.count++ == 0) early.gap = g;
  }
  void on_close(const Conn& c, const Stamp&) override {
    if (const auto* const early = early_.find(c); early && captured(c, early->gap.from)) report(c, early->gap, early->count);
  }

 private:
  /// The gaps before the first captured packet of their sender.
  struct Early {
    Gap gap{};
    std::uint64_t count = 0;
  };

  static bool captured(const Conn& c, Side side) { return !c.segments || c.flow(side).seen; }

  void report(const Conn& c, const Gap& g, std::uint64_t count) {
    hit({.cause = name_of_side(g.from), .at = &g.at, .count = count}, [&](Text& t) {
      t << g.bytes << " bytes from " << name_of_side(g.from) << " " << address_of(c, g.from)
        << " are missing from the capture at stream offset " << g.offset << "; messages in the gap are not shown.";
    });
  }

  void report_undelivered(const Conn& c, const Gap& g) {
    const std::string cause = "network " + std::string(name_of_side(g.from));
    hit({.cause = cause, .at = &g.at, .stable_cause = name_of_side(g.from)}, [&](Text& t) {
      t << "The network lost " << g.bytes << " bytes from " << name_of_side(g.from) << " " << address_of(c, g.from)
        << " at stream offset " << g.offset << ": the receiver's acknowledgements stay before them.";
    });
  }

  PerConnection<Early> early_{model()};
};

}  // namespace

KPARSE_RULE(Missed, Needs::traffic, .id = "KP-GAP", .severity = Severity::notice, .scope = RuleScope::connection,
            .condition = "Bytes of a Kafka stream are missing from the capture, although later bytes, a FIN or the "
                         "peer's ACK prove that they were sent; or the snapshot length cut them off. Decoding resumes "
                         "at the next message header. A direction that is missing altogether is KP-ONE-WAY.",
            .why = "Counts after the gap are lower bounds. If the receiver acknowledged the bytes, only the capture "
                   "lost them. If its acknowledgements stay before them, the network did, and the stream is stuck.",
            .fix = "If the network lost the bytes, check its MTU and drops. Otherwise capture with a larger buffer "
                   "(tcpdump -B), on a single interface, or closer to the host.",
            .example = "45 bytes from client 10.0.0.1:50000 are missing from the capture at stream offset 24; "
                       "messages in the gap are not shown.",
            .sources = "RFC 9293", .healthy = true, .instead = instead);

}  // namespace kparse::lint::kp_gap
