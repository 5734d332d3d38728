// SPDX-License-Identifier: MIT
#include "checks/lint/engine/rule.h"

namespace kparse::lint::kp_corr_orphan {
namespace {

constexpr std::string_view instead[] = {"KP-CORR"};

class Orphan final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void begin_response(const Conn& c, const Response& r) override {
    if (r.matched || desk_.said_here("KP-CORR")) return;
    Count& n = count_[c];
    if (n.responses++ == 0) n.first = r.frame.first;
  }
  void on_close(const Conn& c, const Stamp&) override {
    if (const Count* const n = count_.find(c); n && n->responses > 0) {
      const std::string cause = std::to_string(c.number);
      hit({.cause = cause, .at = &n->first, .count = n->responses, .stable_cause = ""}, [&](Text& t) {
        t << n->responses << (n->responses == 1 ? " response" : " responses") << " between " << c.client() << " and "
          << c.server()
          << (n->responses == 1 ? " has" : " have") << " no matching request in the capture.";
      });
    }
  }

 private:
  struct Count {
    std::uint64_t responses = 0;
    Stamp first;
  };
  PerConnection<Count> count_{model()};
};

}  // namespace

KPARSE_RULE(Orphan, Needs::traffic, .id = "KP-CORR-ORPHAN", .severity = Severity::info, .scope = RuleScope::connection,
            .condition = "Responses have no matching request, as when the capture started later or lost packets. "
                         "Reported once for each connection, with a count.",
            .why = "Without the request the API is unknown, so the response body cannot be decoded.",
            .fix = "Start the capture before the clients connect.",
            .example = "2 responses between 10.0.0.1:50000 and 10.0.0.9:9092 have no matching request in the capture.",
            .sources = "Kafka's response header has no API key", .healthy = true, .instead = instead);

}  // namespace kparse::lint::kp_corr_orphan
