// SPDX-License-Identifier: MIT
#include <algorithm>

#include "lint/rule.h"

namespace kparse::lint::kp_snaplen {
namespace {

class Snaplen final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void on_segment(const Conn& c, const SegmentSeen& s) override {
    if (s.missing == 0) return;
    Cut& cut = cut_[c];
    if (cut.packets++ == 0) cut.first = s.at;
    cut.stored = std::max(cut.stored, s.stored);
  }

  void on_gap(const Conn& c, const Gap& g) override {
    if (g.cut) cut_[c].gap = true;
  }
  // Before its end it may not be clear whether a connection is Kafka.
  void on_close(const Conn& c, const Stamp&) override {
    if (const Cut* const cut = cut_.find(c); cut && (c.kafka || c.tls || cut->gap)) {
      if (packets_ == 0) first_ = witness_of(c, cut->first);
      packets_ += cut->packets;
      stored_ = std::max(stored_, cut->stored);
    }
  }

  void on_finish(const Stamp&) override {
    if (packets_ == 0) return;
    hit({.at = &first_.at, .count = packets_, .any_client = true}, [&](Text& t) {
      t << packets_ << (packets_ == 1 ? " packet is truncated" : " packets are truncated");
      if (stored_ != 0) t << " to " << stored_ << " bytes";
      t << "; the missing bytes cannot be decoded.";
    });
  }

 private:
  struct Cut {
    std::uint64_t packets = 0;
    std::uint32_t stored = 0;
    Stamp first;
    bool gap = false;  ///< it may be Kafka of which no frame is whole
  };
  PerConnection<Cut> cut_{model()};
  std::uint64_t packets_ = 0;
  std::uint32_t stored_ = 0;
  Witness first_;
};

}  // namespace

KPARSE_RULE(Snaplen, .id = "KP-SNAPLEN", .severity = Severity::notice, .scope = RuleScope::capture,
            .condition = "At least one packet of a Kafka connection was truncated during capture.",
            .why = "A snapshot length below the packet size loses payload.",
            .fix = "Capture whole packets (tcpdump -s 0).",
            .example = "1 packet is truncated to 64 bytes; the missing bytes cannot be decoded.", .sources = "pcap",
            .healthy = true);

}  // namespace kparse::lint::kp_snaplen
