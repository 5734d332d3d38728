// SPDX-License-Identifier: MIT
#include <string>

#include "checks/lint/engine/keys.h"
#include "checks/lint/engine/rule.h"
#include "model/cluster/brokers.h"

namespace kparse::lint::kp_one_way {
namespace {

/// Whether the packets of one side prove that the other side has sent some during the capture.
bool peer_was_active(const Conn& c, int captured) {
  const Flow &mine = c.flows[captured], &theirs = c.flows[1 - captured];
  if (theirs.acknowledgements >= 2 || (mine.syn && c.flows[captured].segments > 0)) return true;
  // Without acknowledgements it would have retransmitted by now.
  return c.flows[captured].segments >= 2 && !mine.retransmitted && seconds_between(c.opened, c.last) >= 2;
}

class OneWay final : public Rule {
 public:
  using Rule::Rule;

  void on_close(const Conn& c, const Stamp& /*at*/) override {
    // Direction 0 is that of the first packet.
    if (!c.segments || c.flows[1].seen) return;
    const Side missing = c.direction_of(Side::client) == 0 ? Side::server : Side::client;
    if (!c.lost[static_cast<std::size_t>(missing)] && !peer_was_active(c, 0)) return;
    Witness witness = witness_of(c, c.opened);
    if (c.kafka) return report(witness, missing, 1);
    // Responses without their requests, and encrypted traffic, cannot be recognised as Kafka.
    if (c.flows[0].segments == 0 || (!c.tls && !brokers().is_kafka(c.server()))) return;
    if (Unsure* const u = unsure_.get(joined({c.server(), name_of_side(missing)}), room_); u && u->count++ == 0) {
      u->witness = std::move(witness);
      u->missing = missing;
    }
  }

  void on_finish(const Stamp& /*end*/) override {
    for (const auto& [key, u] : unsure_)
      if (brokers().may_be_kafka(u.witness.server)) report(u.witness, u.missing, u.count);
  }

 private:
  struct Unsure {
    Witness witness;
    Side missing = Side::client;
    std::uint64_t count = 0;
  };

  void report(const Witness& w, Side missing, std::uint64_t count) {
    const bool client = missing == Side::client;
    hit({.cause = name_of_side(missing), .witness = &w, .count = count, .any_client = true}, [&](Text& t) {
      t << "The capture has only one direction of the connection: no packet from " << name_of_side(missing) << " "
        << (client ? w.client : w.server) << " to " << (client ? w.server : w.client) << ", so its "
        << (client ? "requests" : "responses") << " are not shown.";
    });
  }

  Room room_{*this, "servers captured in one direction"};
  Bounded<std::string, Unsure> unsure_;
};

}  // namespace

KPARSE_RULE(OneWay, Needs::packets, .id = "KP-ONE-WAY", .severity = Severity::notice, .scope = RuleScope::connection,
            .condition =
                "The capture has no packet from one side of a connection, although the other side's packets "
                "prove that it sent some: the handshake completes, the acknowledgement number advances, or "
                "data flows for 2 s without a retransmission.",
            .why =
                "Requests and responses cannot be matched, so latencies, errors and most other rules are "
                "unavailable. This is a fault of the capture, not of the connection.",
            .fix =
                "Check the capture filter: use \"host\" and \"port\" without \"src\" or \"dst\". If the two "
                "directions take different interfaces or routes, capture on both (tcpdump -i any).",
            .example =
                "The capture has only one direction of the connection: no packet from server 10.0.0.9:9092 to "
                "10.0.0.1:50000, so its responses are not shown.",
            .sources = "pcap-filter(7)", .healthy = true);

}  // namespace kparse::lint::kp_one_way
