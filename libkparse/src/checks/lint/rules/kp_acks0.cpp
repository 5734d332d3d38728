// SPDX-License-Identifier: MIT
#include "checks/lint/engine/rule.h"
#include "checks/lint/engine/tallies.h"
#include "checks/lint/text/telling.h"

namespace kparse::lint::kp_acks0 {
namespace {

class Acks0 final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void on_acks(std::int16_t acks) override {
    silent_ = acks == 0 && frames().request;
    ++request_;
  }
  void on_partition(const PartitionSeen& p) override {
    if (!silent_ || !frames().request) return;
    Pair* const n = pairs_.of_pair(p.topic);
    if (!n || n->request == request_) return;   // several partitions of one topic
    n->request = request_;
    ++n->requests;
  }
  void end_request(const Conn&, const Request&, const Error&) override { silent_ = false; }

  void on_finish(const Stamp&) override {
    pairs_.each([this](const Usage& usage, const Pair& p) {
      const Witness& first = usage.first;
      const std::string name = topic(usage.topic->ref());
      hit({.topic = name, .api = "Produce", .witness = &first, .count = p.requests}, [&](Text& t) {
        t << who(first) << " produces to " << Quoted{name, 249} << " with acks=0 (" << p.requests
          << (p.requests == 1 ? " request" : " requests") << "), which asks for no response.";
      });
    });
  }

 private:
  struct Pair {
    std::uint64_t requests = 0, request = 0;
    void merge(const Pair& other) { requests += other.requests; }
  };
  bool silent_ = false;
  std::uint64_t request_ = 0;
  Tallies<Pair> pairs_{*this};
};

}  // namespace

KPARSE_RULE(Acks0, Needs::message, .id = "KP-ACKS0", .severity = Severity::info, .scope = RuleScope::client,
            .condition = "A Produce request has acks 0. Counted by client and topic.",
            .why = "The broker sends no response at all, so missing responses are expected and lost records go "
                   "unnoticed.",
            .fix = "Use acks=1 or acks=all if losing records matters.",
            .example = "10.0.0.1:50000 (\"craft\") produces to orders with acks=0 (1 request), which asks for "
                       "no response.",
            .sources = "kafka-go#176; shotover#1188", .healthy = true);

}  // namespace kparse::lint::kp_acks0
