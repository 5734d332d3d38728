// SPDX-License-Identifier: MIT
#include "checks/lint/engine/rule.h"
#include "model/cluster/brokers.h"
#include "model/network/black_holes.h"

namespace kparse::lint::kp_mtu {
namespace {

class Mtu final : public Rule {
 public:
  using Rule::Rule;

  void on_close(const Conn& c, const Stamp& at) override {
    for (const Side side : {Side::client, Side::server}) {
      const Flow& flow = c.flow(side);
      const bool client = side == Side::client;
      const auto context = [&] { return Context{witness_of(c, flow.stall->first), side, c.kafka, c.tls}; };
      if (!holes_.add(flow, client ? c.info->client : c.server(), client ? c.server() : c.info->client, at.time_ns,
                      context))
        room_.leave_out(1);
    }
  }

  void on_finish(const Stamp& /*end*/) override {
    holes_.each([this](const Stall& stall, const Context& context, bool certain) {
      const std::string& server = context.witness.server;
      if (context.kafka || brokers().is_kafka(server) || (context.tls && brokers().may_be_kafka(server)))
        report(stall, context, certain);
    });
  }

 private:
  struct Context {
    Witness witness;
    Side sender;
    bool kafka, tls;
  };

  void report(const Stall& stall, const Context& context, bool certain) {
    const Witness& w = context.witness;
    const bool client = context.sender == Side::client;
    const std::string cause = std::string(name_of_side(context.sender)) + ' ' + w.server;
    const Place place{
        .cause = cause, .witness = &w, .stable_cause = name_of_side(context.sender), .unproven = !certain};
    hit(place, [&](Text& t) {
      if (stall.hole) {
        t << stall.size << " bytes";
      } else {
        t << "A segment of " << stall.size << " bytes";
      }
      t << " from " << name_of_side(context.sender) << " " << (client ? w.client : w.server) << " to "
        << (client ? w.server : w.client);
      if (stall.hole) {
        t << " are missing and were never acknowledged, although small segments were";
      } else if (stall.recovered) {
        t << " was sent " << stall.retransmissions + 1 << " times and not acknowledged until it was reduced to "
          << stall.reduced_size << " bytes";
      } else {
        t << " was sent " << stall.retransmissions + 1 << " times and never acknowledged, although smaller ones were";
      }
      t << (certain ? "." : " before. The capture does not show whether small ones still arrived.");
    });
  }

  Room room_{*this, "stalled connections", model::BlackHoles<Context>::max_suspects};
  model::BlackHoles<Context> holes_;
};

}  // namespace

KPARSE_RULE(Mtu, Needs::packets, .id = "KP-MTU", .severity = Severity::error, .scope = RuleScope::client,
            .condition =
                "A segment of at least 1,000 bytes, larger than any that the connection has delivered, is "
                "retransmitted three times and never acknowledged at that size. In a capture at the "
                "receiver, that many bytes stay missing for 2 s although small segments arrive. Not reported "
                "if other connections between the two hosts deliver such segments or lose small ones too, "
                "unless the fault repeats on a later connection, or two connections stay stuck for 5 s and no "
                "full segment arrives any more. It is only a notice if the capture does not show that small "
                "segments still arrived.",
            .why =
                "Large requests or responses time out, even if connecting and small requests work. A common reason is "
                "a link that drops large packets, while no ICMP message makes the sender reduce them.",
            .fix =
                "Compare the MTU of both hosts with that of the tunnels, VPNs and overlay networks between them. "
                "Lower the MTU or clamp the TCP MSS, and let ICMP \"fragmentation needed\" and \"packet too big\" "
                "through the firewalls.",
            .example =
                "A segment of 1460 bytes from client 10.0.0.1:50000 to 10.0.0.9:9092 was sent 8 times and never "
                "acknowledged, although smaller ones were.",
            .sources = "RFC 2923; RFC 1191; RFC 8201");

}  // namespace kparse::lint::kp_mtu
