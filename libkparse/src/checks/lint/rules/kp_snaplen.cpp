// SPDX-License-Identifier: MIT
#include <algorithm>

#include "checks/lint/engine/rule.h"

namespace kparse::lint::kp_snaplen {
namespace {

class Snaplen final : public Rule {
 public:
  using Rule::Rule;

  void on_gap(const Conn& c, const Gap& g) override {
    if (g.cut) has_gap_[c] = true;
  }
  // Before its end it may not be clear whether a connection is Kafka.
  void on_close(const Conn& c, const Stamp&) override {
    if (!c.kafka && !c.tls && !has_gap_.find(c)) return;
    const bool first_connection = packets_ == 0;
    for (const Flow& flow : c.flows) {
      const model::Troubles* const cut = flow.troubles.get();
      if (!cut || cut->truncated == 0) continue;
      if (packets_ == 0 || (first_connection && cut->first_truncated.time_ns < first_.time_ns))
        first_ = cut->first_truncated;
      packets_ += cut->truncated;
      stored_ = std::max(stored_, cut->truncated_to);
    }
  }

  void on_finish(const Stamp&) override {
    if (packets_ == 0) return;
    hit({.at = &first_, .count = packets_, .any_client = true}, [&](Text& t) {
      t << packets_ << (packets_ == 1 ? " packet is truncated" : " packets are truncated");
      if (stored_ != 0) t << " to " << stored_ << " bytes";
      t << "; the missing bytes cannot be decoded.";
    });
  }

 private:
  PerConnection<bool> has_gap_{model()};  ///< It may be Kafka of which no message is whole.
  std::uint64_t packets_ = 0;
  std::uint32_t stored_ = 0;
  Stamp first_;
};

}  // namespace

KPARSE_RULE(Snaplen, Needs::packets, .id = "KP-SNAPLEN", .severity = Severity::notice, .scope = RuleScope::capture,
            .condition = "At least one packet of a Kafka connection was truncated during capture.",
            .why = "A snapshot length below the packet size loses payload.",
            .fix = "Capture whole packets (tcpdump -s 0).",
            .example = "1 packet is truncated to 64 bytes; the missing bytes cannot be decoded.", .sources = "pcap",
            .healthy = true);

}  // namespace kparse::lint::kp_snaplen
