// SPDX-License-Identifier: MIT
#include <algorithm>
#include <utility>

#include "checks/lint/engine/rule.h"

namespace kparse::lint::kp_corr_req {
namespace {

constexpr std::size_t looked_at = 256;

class SameId final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  // The engine has put this one behind the others already.
  void begin_request(const Conn& c, const Request& r) override {
    if (!r.answer_expected || !r.header_whole) return;
    if (c.highest_id || c.outstanding.size() < 2) return;
    const std::size_t all = c.outstanding.size() - 1;
    for (std::size_t n = all - std::min(all, looked_at); n < all; ++n) {
      const Asked& a = *c.outstanding.all()[n];
      if (a.correlation_id != r.correlation_id || a.serial == r.serial) continue;
      hit({}, [&](Text& t) {
        t << "Requests in packets " << a.first.packet << " and " << r.frame.first.packet
          << " are both in flight with correlation id " << r.correlation_id << ".";
      });
      return;
    }
  }
};

}  // namespace

KPARSE_RULE(SameId, Needs::traffic, .id = "KP-CORR-REQ", .severity = Severity::notice, .scope = RuleScope::connection,
            .condition = "Two requests in flight on one connection have the same correlation id. Ids that only go "
                         "backwards or have gaps are normal.",
            .why = "Their responses can be matched only by order (pykafka and the old SimpleConsumer always send 0).",
            .fix = "Increment the correlation id for each request on a connection.",
            .example = "Requests in packets 4 and 6 are both in flight with correlation id 7.",
            .sources = "kafka-python#1748; pykafka", .healthy = true);

}  // namespace kparse::lint::kp_corr_req
