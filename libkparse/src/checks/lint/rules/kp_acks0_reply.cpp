// SPDX-License-Identifier: MIT
#include <algorithm>
#include <array>

#include "checks/lint/engine/rule.h"

namespace kparse::lint::kp_acks0_reply {
namespace {

class Acks0Reply final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void begin_request(const Conn& c, const Request& r) override {
    if (r.answer_expected) return;
    attend(c, Next::request);
    Silent& s = silent_[c];
    s.ids[s.count++ % s.ids.size()] = r.correlation_id;
  }
  // Once later requests are answered, nobody waits for this one's answer: then it comes without a request.
  void begin_response(const Conn& c, const Response& r) override {
    const bool direct = r.matched && !r.expected;
    if (!direct && r.matched) return;
    if (!direct) {
      const Silent* const s = silent_.find(c);
      if (!s || !r.header_whole) return;
      const auto end = s->ids.begin() + static_cast<std::ptrdiff_t>(std::min<std::uint64_t>(s->count, s->ids.size()));
      if (std::find(s->ids.begin(), end, r.correlation_id) == end) return;
    }
    hit({.api = "Produce"}, [&](Text& t) {
      t << c.server() << " responded to a Produce request with acks=0 (correlation id " << r.correlation_id << ").";
    });
  }

 private:
  struct Silent {
    std::array<std::int32_t, 64> ids{};
    std::uint64_t count = 0;
  };
  PerConnection<Silent> silent_{model()};
};

}  // namespace

KPARSE_RULE(Acks0Reply, Needs::exchange, .id = "KP-ACKS0-REPLY", .severity = Severity::error, .scope = RuleScope::frame,
            .condition = "A response has the correlation id of a Produce request with acks=0.",
            .why = "The client no longer has that request in flight, so it disconnects.",
            .fix = "Fix the server or proxy: a Produce request with acks=0 must not get a response.",
            .example = "10.0.0.9:9092 responded to a Produce request with acks=0 (correlation id 0).",
            .sources = "kop#1875");

}  // namespace kparse::lint::kp_acks0_reply
