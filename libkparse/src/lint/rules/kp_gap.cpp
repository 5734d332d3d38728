// SPDX-License-Identifier: MIT
#include "lint/kafka_servers.h"
#include "lint/rule.h"

namespace kparse::lint::kp_gap {
namespace {

class Missed final : public Rule {
 public:
  using Rule::Rule;

  void on_gap(const Conn& c, const Gap& g) override {
    hit({.cause = name_of_side(g.from), .at = &g.at}, [&](Text& t) {
      t << g.bytes << " bytes from " << name_of_side(g.from) << " " << address_of(c, g.from)
        << " are missing from the capture at stream offset " << g.offset << "; messages in the gap are not shown.";
    });
  }
};

}  // namespace

KPARSE_RULE(Missed, .id = "KP-GAP", .severity = Severity::notice, .scope = RuleScope::connection,
            .condition = "Bytes of a Kafka stream are missing from the capture, although later bytes, a FIN or the "
                         "peer's ACK prove that they were sent; or the snapshot length cut them off. Decoding resumes "
                         "at the next message header.",
            .why = "Counts after the gap are lower bounds. The gap is a fault of the capture, not of the sender.",
            .fix = "Capture with a larger buffer (tcpdump -B), on a single interface, or closer to the host.",
            .example = "45 bytes from client 10.0.0.1:50000 are missing from the capture at stream offset 24; "
                       "messages in the gap are not shown.",
            .sources = "RFC 9293", .healthy = true);

}  // namespace kparse::lint::kp_gap
